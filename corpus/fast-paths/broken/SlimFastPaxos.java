import dev.earshot.specs.*;
import java.util.*;

/**
 * Fast Paxos with fast quorums of more than 11n/15. It is wrong: in some large groups, two fast quorums and a majority
 * have no common member.
 */
public final class SlimFastPaxos extends CoordinatedProcess<Integer, Integer> {
    record Vote(int ballot, Integer value) {}

    int vrnd;
    Integer vval;
    Integer cval;

    /** An acceptor votes in ballot 0 for the first client value that it sees: its input. */
    @Override protected void init(Integer v) { vval = v; }

    @Override protected List<Round<?>> rounds() {
        return List.of(new Learn(), new Recover(), new Accept());
    }

    private boolean isQuorum(int ballot, int size) {
        return ballot == 0 ? 15 * size > 11 * n() : 2 * size > n();
    }

    /** Phase 2b of ballot phase(). */
    final class Learn extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (vrnd == phase()) out.broadcast(vval);
        }
        @Override public void update(Mailbox<Integer> in) {
            for (Integer v : in) {
                if (isQuorum(phase(), in.countOf(v))) decide(v);
            }
        }
    }

    /** Phase 1b of ballot phase() + 1. */
    final class Recover extends ToCoordinator<Vote> {
        @Override public void send(Outbox<Vote> out) {
            out.send(coord(), new Vote(vrnd, vval));
        }
        @Override public void update(Mailbox<Vote> in) {
            cval = null;
            if (!in.isMajority()) return;
            Vote top = in.maxBy(Vote::ballot);
            cval = top.value();
            if (top.ballot() == 0) {
                int silent = n() - in.size();
                for (Vote v : in) {
                    if (isQuorum(0, in.countOf(v) + silent)) cval = v.value();
                }
            }
        }
    }

    /** Phase 2a of ballot phase() + 1. */
    final class Accept extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (cval != null) out.broadcast(cval);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                vrnd = phase() + 1;
                vval = in.from(coord());
            }
        }
    }

    static final class Claims implements Specification<SlimFastPaxos> {
        @Override public void specify(Spec<SlimFastPaxos> spec) {
            Consensus.claim(spec, p -> p.vval);
        }
    }
}
