package proofs;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Single-decree Paxos, after Lamport's Paxos.tla and "The Part-Time Parliament" (1998).
 *
 * <p>Every process is leader, acceptor and learner, and starts a ballot when it likes. A ballot is a number with its
 * owner. Changed: the replies to a ballot must arrive in one round, and a leader stops at the largest int.
 */
public final class Synod extends DecidingProcess<Integer, Integer> {
    record Ballot(int number, int owner) implements Comparable<Ballot> {
        @Override
        public int compareTo(Ballot other) {
            return number != other.number ? Integer.compare(number, other.number) : Integer.compare(owner, other.owner);
        }
    }

    record OneB(Ballot bal, Ballot mbal, Integer mval) {}

    record Vote(Ballot bal, Integer val) {}

    static final Ballot NONE = new Ballot(-1, -1);

    Integer value;
    Ballot maxBal = NONE;
    Ballot maxVBal = NONE;
    Integer maxVal;
    boolean promised;
    Ballot lastTried;
    boolean trying;
    Integer proposal;

    @Override
    protected void init(Integer input) {
        value = input;
        lastTried = new Ballot(0, id().index());
        trying = true;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    final class Phase1a extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            if (trying) {
                out.broadcast(lastTried);
            }
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            promised = false;
            for (Ballot b : in) {
                if (b.compareTo(maxBal) > 0) {
                    maxBal = b;
                    promised = true;
                }
            }
        }
    }

    final class Phase1b extends Round<OneB> {
        @Override
        public void send(Outbox<OneB> out) {
            if (promised) {
                out.send(Pid.of(maxBal.owner()), new OneB(maxBal, maxVBal, maxVal));
            }
        }

        @Override
        public void update(Mailbox<OneB> in) {
            proposal = null;
            Mailbox<OneB> promises = in.where(m -> m.bal().equals(lastTried));
            if (trying && promises.isMajority()) {
                OneB latest = promises.maxBy(m -> m.mbal().number(), m -> m.mbal().owner());
                proposal = latest.mval() == null ? value : latest.mval();
            }
        }
    }

    final class Phase2a extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (proposal != null) {
                out.broadcast(new Vote(lastTried, proposal));
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            for (Vote m : in) {
                if (m.bal().compareTo(maxBal) >= 0) {
                    maxBal = m.bal();
                    maxVBal = m.bal();
                    maxVal = m.val();
                }
            }
        }
    }

    final class Phase2b extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (maxVal != null) {
                out.broadcast(new Vote(maxVBal, maxVal));
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            for (Vote m : in) {
                if (in.countOf(m) > n() / 2) {
                    decide(m.val());
                }
            }
            int highest = Math.max(maxBal.number(), lastTried.number());
            trying = highest < Integer.MAX_VALUE && coin();
            if (trying) {
                lastTried = new Ballot(highest + 1, id().index());
            }
        }
    }

    static boolean less(Ballot a, Ballot b) {
        return a.compareTo(b) < 0;
    }

    static boolean majority(Global<Synod> g, Condition<Synod> test) {
        return 2 * g.count(test) > g.n();
    }

    static final class Claims implements Specification<Synod> {
        @Override
        public void specify(Spec<Synod> spec) {
            Consensus.claim(spec, p -> p.value);
            spec.reachable("a value is learned", Consensus.someDecided());
        }
    }
}
