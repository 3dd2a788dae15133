package dev.earshot.specs.toy;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Paxos with two rounds of acknowledgements before a decision, whose quorums a subclass gives. It is safe if every
 * quorum of promises meets every quorum of acknowledgements.
 */
@NullMarked
public abstract class ToyBallots extends CoordinatedProcess<Integer, Integer> {
    record Vote(int value, int ballot) {}

    int value;
    int ballot = -1;
    Optional<Integer> proposal = Optional.empty();

    /** How many promises a coordinator needs. */
    protected abstract int promises();

    /** How many acknowledgements it needs. */
    protected int acknowledgements() {
        return promises();
    }

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(
                new Promise(), new Propose(), new Acknowledge(), new Propose(), new Acknowledge(), new Announce());
    }

    final class Promise extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.send(coord(), new Vote(value, ballot));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            boolean isQuorum = in.size() > 0 && in.size() >= promises();
            proposal = isQuorum ? Optional.of(in.maxBy(Vote::ballot).value()) : Optional.empty();
        }
    }

    final class Propose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                value = in.from(coord());
                ballot = phase();
            }
        }
    }

    final class Acknowledge extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ballot == phase()) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.size() < acknowledgements()) {
                proposal = Optional.empty();
            }
        }
    }

    final class Announce extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
        }
    }
}
