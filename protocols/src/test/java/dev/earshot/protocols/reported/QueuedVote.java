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
 * Paxos whose acceptors queue a vote, and still cast it after they have answered a later leader. In the report the queue
 * holds acknowledgements, and the protocol is SwiftPaxos.
 *
 * <p>Report: https://github.com/imdea-software/swiftpaxos/issues/2
 */
public final class QueuedVote extends CoordinatedProcess<Integer, Integer> {
    record Vote(int value, int ballot) {}

    Vote vote = new Vote(0, 0);
    Optional<Vote> proposal = Optional.empty();
    Optional<Vote> queued = Optional.empty();
    final boolean isMended;

    /** With the bug. */
    public QueuedVote() {
        this(false);
    }

    QueuedVote(boolean isMended) {
        this.isMended = isMended;
    }

    @Override
    protected void init(Integer input) {
        vote = new Vote(input, 0);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Recover(), new Propose(), new Flush(), new Learn());
    }

    final class Recover extends ToCoordinator<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.send(coord(), vote);
        }

        @Override
        public void update(Mailbox<Vote> in) {
            proposal = in.isMajority()
                    ? Optional.of(new Vote(in.maxBy(Vote::ballot).value(), phase() + 1))
                    : Optional.empty();
            if (isMended) {
                queued = Optional.empty();
            }
        }
    }

    final class Propose extends FromCoordinator<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (in.has(coord())) {
                queued = Optional.of(in.from(coord()));
            }
        }
    }

    /** A message to itself stands for the thread that empties the queue. */
    final class Flush extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.send(id(), true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(id()) && queued.isPresent()) {
                vote = queued.get();
                queued = Optional.empty();
            }
        }
    }

    final class Learn extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (vote.ballot() > 0) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (2 * in.countOf(vote) > n() && !decided()) {
                decide(vote.value());
            }
        }
    }

    static final class Claims implements Specification<QueuedVote> {
        @Override
        public void specify(Spec<QueuedVote> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
