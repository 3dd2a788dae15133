package library;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** A protocol with a threshold on the processes behind the first f, and a true invariant that is not inductive. */
public final class Levels extends RoundProcess<Integer, Integer> {
    @Parameter("how many are not counted")
    final int f;

    int level;
    boolean armed;
    boolean fired;

    public Levels(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Step());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Step extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(armed);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            level = in.isMajority() ? 2 : 1;
            fired = armed;
        }
    }

    static final class Claims implements Specification<Levels> {
        @Override
        public void specify(Spec<Levels> spec) {
            spec.constrain("f is within n", p -> 0 <= p.f && p.f <= p.n());
            spec.invariant("never fired", g -> g.forAll(p -> !p.fired));
            spec.step(
                    "at most n - f",
                    (g, after) -> g.forAll(p -> g.count(q -> q.position() >= p.f && q.level == 1)
                                    + g.count(q -> q.position() >= p.f && q.level == 2)
                            <= g.n() - p.f));
        }
    }
}
