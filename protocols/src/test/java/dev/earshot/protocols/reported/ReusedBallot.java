package dev.earshot.protocols.reported;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Paxos whose proposer forgets its ballot in a restart, and uses it again for another value. The report asks whether
 * PhxPaxos has this bug, and its maintainers answer that it has not.
 *
 * <p>Report: https://github.com/Tencent/phxpaxos/issues/145
 */
public final class ReusedBallot extends CoordinatedProcess<Integer, Integer> {
    record Vote(int value, int ballot) {}

    /** The proposer's own ballot, or 0 after a restart. */
    int ballot;

    int promised;
    boolean answers;
    Vote vote = new Vote(0, 0);
    int own;
    Optional<Integer> proposal = Optional.empty();
    final boolean isMended;

    /** With the bug. */
    public ReusedBallot() {
        this(false);
    }

    ReusedBallot(boolean isMended) {
        this.isMended = isMended;
    }

    @Override
    protected void init(Integer input) {
        own = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promise(), new Accept(), new Learn());
    }

    /** The ballots of a process are those with its remainder modulo n. */
    private int nextBallot() {
        return ballot == 0 ? position() + 1 : ballot + n();
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord()) {
                out.broadcast(nextBallot());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (id() == coord()) {
                ballot = nextBallot();
            }
            answers = in.has(coord()) && in.from(coord()) >= promised;
            if (answers) {
                promised = in.from(coord());
            }
        }
    }

    final class Promise extends ToCoordinator<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (answers) {
                out.send(coord(), vote);
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            proposal = Optional.empty();
            if (in.isMajority()) {
                Vote latest = in.maxBy(Vote::ballot);
                proposal = Optional.of(latest.ballot() == 0 ? own : latest.value());
            }
        }
    }

    final class Accept extends FromCoordinator<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (proposal.isPresent()) {
                out.broadcast(new Vote(proposal.get(), ballot));
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            answers = in.has(coord()) && in.from(coord()).ballot() >= promised;
            if (answers) {
                vote = in.from(coord());
                promised = vote.ballot();
            }
        }
    }

    /** The coin says whether the proposer restarts after this ballot. */
    final class Learn extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (answers) {
                out.send(coord(), vote.value());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority() && !decided()) {
                decide(in.any());
            }
            if (id() == coord() && coin() && !isMended) {
                ballot = 0;
            }
        }
    }

    static final class Claims implements Specification<ReusedBallot> {
        @Override
        public void specify(Spec<ReusedBallot> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
