package dev.earshot.runtime.policy;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when the rounds of one process close. It sees no message of the algorithm, cannot skip a round, and is not
 * asked before the enforced condition holds. So it only chooses heard-of sets, and proofs apply whatever it does.
 * One thread at a time calls it. If it throws or spins, the process fails in that instance.
 *
 * <p>This one closes a round when it has enough messages or times out, and never to catch up:
 *
 * <pre>{@code
 * Synchroniser patient = progress -> () -> progress.hasEnough() || progress.hasTimedOut();
 * RoundPolicy policy = RoundPolicy.of(timeouts).withSynchroniser(context -> patient);
 * }</pre>
 */
@NullMarked
@FunctionalInterface
public interface Synchroniser {
    /** Its part for an instance that starts, or that resumes after a crash. */
    Pacer forInstance(Progress progress);

    /** On a timeout each process tells all, and rounds close when enough wish it: n² signals. */
    static Synchroniser broadcast() {
        return BroadcastPacer::new;
    }

    /** On a timeout each process tells a leader, which tells all when enough wish it: 2n signals. */
    static Synchroniser relayed() {
        return RelayedPacer::new;
    }

    /** The synchroniser in one instance. */
    @FunctionalInterface
    interface Pacer {
        /** Whether the current round closes now. Asked when it opens, and after each event. */
        boolean closes();

        /** A round has opened. */
        default void opened() {}

        /** The round's timeout has expired. It expires again and again while the round stays open. */
        default void timedOut() {}

        /** The time given to {@link Progress#wakeAfter} is over. */
        default void woken() {}

        /** Another process has sent a signal. */
        default void signalled(Pid from, long value) {}
    }

    /** What a pacer sees of its instance, and what it can do there, while Earshot calls it. Times are nanoseconds. */
    interface Progress {
        /** The number of processes. */
        int n();

        /** This process. */
        Pid self();

        /** The current round, counted from 0 through all phases. */
        int round();

        /** The current phase, counted from 0. */
        int phase();

        /** Who has been heard in this round. */
        PidSet heard();

        /** Whether the algorithm has heard enough, by the {@link Closing} rule. Valid in {@link Pacer#closes}. */
        boolean hasEnough();

        /**
         * Whether these processes can do without the others. A majority always can, and fewer can if the algorithm has
         * smaller quorums. The first answer for such a set is costly, so ask only when a round is stuck.
         *
         * @since 0.11.0
         */
        default boolean areEnough(PidSet live) {
            return 2 * live.size() > n();
        }

        /** Whether this round's timeout has expired. */
        boolean hasTimedOut();

        /** The highest round from which another process has sent a message or signal here; -1 for none. */
        int reached(Pid other);

        /** The highest round that any process is known to have reached. */
        int highest();

        /** The time since the instance started here. */
        long elapsed();

        /** The timeout of this round, by the {@link TimeoutPolicy}. */
        long timeout();

        /** Has {@link Pacer#woken} called after a positive time, unless the round closes first. Replaces an earlier request. */
        void wakeAfter(long nanos);

        /** Sends a number to the pacer of another process. It counts as a message, and may be lost, late or repeated. */
        void signal(Pid to, long value);

        /** Signals every other process. */
        default void signalAll(long value) {
            PidSet.all(n()).without(self()).forEach(to -> signal(to, value));
        }
    }
}
