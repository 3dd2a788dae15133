package dev.earshot.log.protocol;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.List;
import java.util.Optional;

/**
 * Paxos with a linear number of messages, of which only the proposal carries the value. The first phase needs no
 * Collect, so its coordinator decides after one round trip.
 *
 * <p>The log stores less than each step, and relies on two facts for that. After its Propose round, a process that did
 * not hear itself has forgotten its {@linkplain Input#first first value}. And nothing that a process sends in a later
 * phase depends on whether it has decided.
 *
 * @param <V> the values
 */
public final class SlotPaxos<V> extends CoordinatedProcess<SlotPaxos.Input<V>, V> {
    /**
     * What a process proposes.
     *
     * @param first as the coordinator of the first phase
     * @param later as the coordinator of a later phase, if it finds nothing accepted
     * @param <V> the values
     */
    public record Input<V>(V first, V later) {}

    /** What a process has accepted, if anything, and when. */
    record Accepted<V>(Optional<V> value, int ts) {}

    Optional<V> first = Optional.empty();
    Optional<V> later = Optional.empty();
    Optional<V> proposal = Optional.empty();
    Optional<V> accepted = Optional.empty();
    int ts;
    boolean sure;

    @Override
    protected void init(Input<V> input) {
        first = Optional.of(input.first());
        later = Optional.of(input.later());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Accept(), new Commit());
    }

    /** The coordinator picks a most recent value of a majority, or its own if none has one. */
    final class Collect extends ToCoordinator<Accepted<V>> {
        @Override
        public void send(Outbox<Accepted<V>> out) {
            if (phase() > 0) {
                out.send(coord(), new Accepted<>(accepted, ts));
            }
        }

        @Override
        public void update(Mailbox<Accepted<V>> in) {
            if (id() == coord() && phase() == 0) {
                proposal = first;
            } else if (id() == coord() && in.isMajority()) {
                Optional<V> latest = in.maxBy(Accepted::ts).value();
                proposal = latest.isPresent() ? latest : later;
            }
            first = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<Accepted<V>> in) {
            return phase() == 0 || super.enough(in);
        }
    }

    /** The coordinator announces its proposal; who hears it accepts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                accepted = Optional.of(in.from(coord()));
                ts = phase() + 1;
            }
            proposal = Optional.empty();
        }
    }

    /** Who accepted it says so to the coordinator, which decides on a majority. */
    final class Accept extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (id() == coord() && ts == phase() + 1 && in.isMajority()) {
                sure = true;
                decide(accepted.get());
            }
        }
    }

    /** A coordinator that has decided in this phase says so; who accepted its proposal decides it. */
    final class Commit extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (sure) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(coord()) && ts == phase() + 1) {
                decide(accepted.get());
            }
            sure = false;
        }
    }
}
