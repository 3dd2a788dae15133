package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Copied from NewAlgorithm. A process that hears the same value from everybody in the first round decides it at once.
 */
public final class UnanimousFastPath<V extends Comparable<V>> extends DecidingProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    V x;
    int ts;
    Optional<V> candidate = Optional.empty();

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pick(), new Vote(), new Decide());
    }

    /** Of a majority, each picks the value last voted for, or the smallest if there was no vote. */
    final class Pick extends Round<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.broadcast(new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (in.isComplete()) {
                V first = in.any().x();
                if (in.forAll(m -> m.x().equals(first))) {
                    decide(first);
                }
            }
            if (in.isMajority()) {
                candidate = Optional.of(
                        in.exists(m -> m.ts() > 0) ? in.maxBy(Stamped::ts).x() : in.min(Stamped::x));
            }
        }
    }

    /** Who hears that a majority has picked one value votes for it, with the timestamp of this phase. */
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (candidate.isPresent()) {
                out.broadcast(candidate.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.exists(v -> 2 * in.countOf(v) > n())) {
                x = in.any(v -> 2 * in.countOf(v) > n());
                ts = phase() + 1;
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || in.exists(v -> 2 * in.countOf(v) > n());
        }
    }

    /** Who voted says so to all; who hears a majority say so decides. The phase ends for everybody. */
    final class Decide extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            candidate = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<UnanimousFastPath<V>> {
        @Override
        public void specify(Spec<UnanimousFastPath<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());

            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(UnanimousFastPath.Decide.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(UnanimousFastPath.Decide.class);
        }
    }
}
