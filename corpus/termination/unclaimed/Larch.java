import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * OneThirdRule with separate rounds to adopt and to decide, after an opening in which the first coordinator
 * suggests its input.
 */
public final class Larch extends CoordinatedProcess<Integer, Integer> {
    Integer x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Suggest());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Adopt(), new Check());
    }

    final class Suggest extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
            }
        }
    }

    final class Adopt extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (3 * in.size() > 2 * n()) {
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
            if (3 * in.countOf(x) > 2 * n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Larch> {
        @Override
        public void specify(Spec<Larch> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
