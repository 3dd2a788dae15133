import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;
import java.util.Optional;

/** Adopt-commit (Gafni, "Round-by-Round Fault Detectors", PODC 1998), when each process hears a majority. */
public final class AdoptCommitDraft<V> extends RoundProcess<V, V> {
    enum Grade { NONE, ADOPT, COMMIT }

    record Flagged<V>(boolean unanimous, V value) {}

    V input;
    V value;
    boolean unanimous;
    Grade grade = Grade.NONE;

    @Override
    protected void init(V v) {
        input = v;
        value = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new First(), new Second());
    }

    @Override
    protected Optional<V> output() {
        return grade == Grade.NONE ? Optional.empty() : Optional.of(value);
    }

    final class First extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(input);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (grade == Grade.NONE) {
                unanimous = in.forAll(v -> v.equals(input));
            }
        }
    }

    final class Second extends Round<Flagged<V>> {
        @Override
        public void send(Outbox<Flagged<V>> out) {
            out.broadcast(new Flagged<>(unanimous, input));
        }

        @Override
        public void update(Mailbox<Flagged<V>> in) {
            if (grade != Grade.NONE) {
                return;
            }
            if (in.exists(m -> m.unanimous())) {
                value = in.any(m -> m.unanimous()).value();
            }
            grade = in.forAll(m -> m.unanimous()) ? Grade.COMMIT : Grade.ADOPT;
        }
    }

    static final class Claims<V> implements Specification<AdoptCommitDraft<V>> {
        @Override
        public void specify(Spec<AdoptCommitDraft<V>> spec) {
            spec.forbidTelling();
            spec.assume(PerRound.majority());
            spec.property("coherence", g -> g.forAll(p -> p.grade != Grade.COMMIT
                    || g.forAll(q -> q.grade == Grade.NONE || q.value.equals(p.value))));
            spec.property("validity", g -> g.forAll(p -> g.exists(q -> q.input.equals(p.value))));
            spec.property("convergence", g -> g.exists(p -> g.exists(q -> !p.input.equals(q.input)))
                    || g.none(p -> p.grade == Grade.ADOPT));
        }
    }
}
