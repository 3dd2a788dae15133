import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Fast Paxos (Lamport, Distributed Computing 2006): one fast ballot with quorums of three quarters, in which an
 * acceptor votes for the client value that reached it first (its input), and then classic ballots with majorities.
 */
public final class FastPaxosDraft extends CoordinatedProcess<Integer, Integer> {
    static final int FAST = -1;

    record LastVote(int vrnd, Integer vval) {}

    int vrnd = FAST;
    Integer vval;
    Integer cval;

    @Override
    protected void init(Integer input) {
        vval = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new FastVote());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Recover(), new Accept(), new Learn());
    }

    final class FastVote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(vval);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                Integer v = in.smallestMostOften();
                if (4 * in.countOf(v) >= 3 * n()) {
                    decide(v);
                }
            }
        }
    }

    final class Recover extends ToCoordinator<LastVote> {
        @Override
        public void send(Outbox<LastVote> out) {
            out.send(coord(), new LastVote(vrnd, vval));
        }

        @Override
        public void update(Mailbox<LastVote> in) {
            if (!in.isMajority()) {
                cval = null;
                return;
            }
            int k = in.max(LastVote::vrnd);
            cval = in.where(m -> m.vrnd() == k).smallestMostOften(LastVote::vval);
        }
    }

    final class Accept extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (cval != null) {
                out.broadcast(cval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                vrnd = phase();
                vval = in.from(coord());
            }
        }
    }

    final class Learn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vrnd == phase()) {
                out.broadcast(vval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<FastPaxosDraft> {
        @Override
        public void specify(Spec<FastPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.vval);
        }
    }
}
