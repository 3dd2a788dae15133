import dev.earshot.specs.*;
import java.util.*;

/**
 * A two-round OneThirdRule whose quorums are 2n/3, rounded down. It is wrong: two processes can disagree, and among
 * four, two suffice for a decision.
 */
public final class FlooredQuorums extends DecidingProcess<Integer, Integer> {
    int x;
    int support;
    int heard;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Check());
    }

    private int quorum() {
        return Math.max(1, 2 * n() / 3);
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            heard = in.size();
            if (in.size() >= quorum()) {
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
            support = decided() ? support : in.countOf(x);
            if (heard >= quorum() && support >= quorum()) {
                decide(x);
            }
            heard = 0;
        }
    }

    static final class Claims implements Specification<FlooredQuorums> {
        @Override
        public void specify(Spec<FlooredQuorums> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.property("all but one back a decision", g -> g.forAll(p -> !p.decided() || p.support >= g.n() - 1));
        }
    }
}
