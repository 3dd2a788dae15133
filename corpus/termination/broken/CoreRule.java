import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule in two rounds: the first converges, the second checks. */
public final class CoreRule extends DecidingProcess<Integer, Integer> {
    Integer x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Converge(), new Check());
    }

    boolean isQuorum(int size) {
        return 3 * size > 2 * n();
    }

    final class Converge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (isQuorum(in.size())) {
                x = in.smallestMostOften();
            }
        }
    }

    final class Check extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (isQuorum(in.countOf(x))) {
                decide(x);
            }
        }
    }

    static boolean hasCore(Global<CoreRule> g) {
        return 3 * g.count(q -> g.forAll(p -> g.heard(p, q))) > 2 * g.n();
    }

    static final class Claims implements Specification<CoreRule> {
        @Override
        public void specify(Spec<CoreRule> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when("two thirds are heard by all", g -> hasCore(g))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
