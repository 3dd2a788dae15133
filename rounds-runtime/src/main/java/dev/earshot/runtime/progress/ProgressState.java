package dev.earshot.runtime.progress;

import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of the progress rules for one process in one instance: which of them apply. Most instances end before any
 * does, and have no such object. Times are nanoseconds on the process's own clock.
 */
public final class ProgressState {
    /** An instance falls back when it has taken this many times its first timeout. */
    private static final int PATIENCE = 10;

    /** It does not fall back before this phase. */
    private static final int FIRST_PHASE = 2;

    private final ProgressRules regime;
    private final @Nullable TimedPhaseSchedule blocks;
    private final RoundOrder order;
    private final PeerRounds others;
    private final int self;
    private final int kept;
    private final @Nullable NetworkMemory memory;

    private @Nullable TimedRounds timed;
    /** Equals {@link #timed} while the current round is timed, and is null otherwise. */
    private @Nullable TimedRounds timing;

    private @Nullable MessageRetention retention;
    private @Nullable SentMessageArchive archive;
    private int current;
    private boolean isInBlock;

    /**
     * For an instance that may need a rule from now on.
     *
     * @param blocks null unless instances fall back
     * @param memory null unless instances share what they learn
     * @param waits whether the algorithm is a waiting one
     */
    public ProgressState(
            ProgressRules regime,
            @Nullable TimedPhaseSchedule blocks,
            @Nullable NetworkMemory memory,
            RoundOrder order,
            RoundPolicy policy,
            PeerRounds others,
            int self,
            boolean waits,
            long now) {
        this.regime = regime;
        this.blocks = blocks;
        this.memory = memory;
        this.order = order;
        this.others = others;
        this.self = self;
        this.kept = waits ? policy.repeat() : 0;
        if (regime.timing() == ProgressRules.Timing.ALWAYS) {
            timed = new SynchronousRounds(regime, policy.closing().rule() != Closing.Rule.TIMEOUT_ONLY, now);
        }
    }

    /**
     * Whether an instance has taken so long that quick rounds will probably not finish it.
     *
     * @param firstTimeout that of the first round that had to wait; 0 until then
     */
    public static boolean hasTakenTooLong(long nanos, long firstTimeout) {
        return firstTimeout > 0 && nanos >= PATIENCE * firstTimeout;
    }

    /** Whether all rounds are timed. Their timeouts must be equal at all processes, so the policy learns nothing. */
    public boolean isSynchronous() {
        return timed instanceof SynchronousRounds;
    }

    /** Whether the current round is timed. */
    public boolean isTimed() {
        return timing != null;
    }

    /** Whether the process knows that round to be timed. */
    public boolean isTimed(int round) {
        return timed != null && timed.isTimed(round);
    }

    /** Whether the instance has fallen back, and so sends something to everybody in each round. */
    public boolean hasFallenBack() {
        return timed instanceof TimedFallback;
    }

    /**
     * A message came.
     *
     * @param isNews whether the sender had not been heard of in that round or a later one
     */
    public void heard(int from, int round, boolean isNews, long now) {
        if (retention != null && isNews && round <= current - kept) {
            retention.advanced();
        }
        if (timed != null) {
            timed.heard(from, round, isNews, now);
        }
    }

    /** Another process has entered the round because the time of the one before was over. */
    public void timedOutInto(int from, int round) {
        if (timed != null) {
            timed.timedOutInto(from, round);
        }
    }

    /**
     * A round opens. Returns whether a block of the fallback begins with it.
     *
     * @param isSlow whether the instance has taken too long, here or at another process
     * @param firstTimeout as for {@link #hasTakenTooLong}
     * @param suspected the processes that the member has long not heard from
     */
    public boolean open(int round, boolean isSlow, long firstTimeout, PidSet suspected, long now) {
        current = round;
        if (timed == null && blocks != null && isSlow && isLateEnough(round)) {
            PidSet silent = memory == null ? PidSet.empty() : memory.silent().or(suspected);
            SilenceDetector silence = new SilenceDetector(regime.n(), firstTimeout, silent, now);
            timed = new TimedFallback(regime, blocks, others, self, kept, silence, memory);
            if (memory != null) {
                memory.fellBack(order.phase(round));
            }
        }
        if (retention == null
                && kept >= MessageRetention.LEAST_ROUNDS
                && round + 1 >= kept
                && firstTimeout < TimeoutPolicy.LONGEST.toNanos()
                && !regime.isScripted()) {
            retention = new MessageRetention(regime.n(), self, kept, others);
            archive = new SentMessageArchive(regime.n(), order, retention);
        }
        if (timed == null) {
            return false;
        }
        boolean begins = isTimed()
                ? !isInBlock && blocks != null && blocks.contains(round)
                : hasFallenBack() && timed.isTimed(round);
        isInBlock = blocks != null && blocks.contains(round);
        timing = timed.isTimed(round) ? timed : null;
        timed.opened(round, now);
        return begins;
    }

    /** A waiting algorithm can spend a whole outage in its first round, and sends to all in any case. */
    private boolean isLateEnough(int round) {
        return order.phase(round) >= FIRST_PHASE || kept > 0;
    }

    /** The timeout of the current round starts. */
    public void arm(long timeout, long now) {
        if (timed != null) {
            timed.arm(timeout, now);
        }
    }

    /** How long the next timer of a round with this timeout runs. */
    public long interval(long timeout, long now) {
        return timing == null ? timeout : timing.interval(now);
    }

    /** A timer ran out. Returns whether the timeout is over; if it is not, the process repeats its messages. */
    public boolean tick(long now) {
        return timing == null || timing.tick(now);
    }

    /** Whether the current round stays open after its timeout, since a quorum is heard and is still behind. */
    public boolean awaitsQuorum(long now) {
        return timing instanceof TimedFallback fallback && fallback.awaitsQuorum(now);
    }

    /** The timeout of the round is over. */
    public void timedOut(int round) {
        if (retention != null) {
            retention.timedOut(round);
        }
    }

    /** Whether the process may leave the round, and so forget its oldest one. */
    public boolean mayLeave(int round) {
        return retention == null || retention.mayLeave(round);
    }

    /** Where forgotten rounds go; null unless a waiting algorithm has begun to forget. */
    public @Nullable SentMessageArchive archive() {
        return archive;
    }

    /** Whether the timer that has just run out is a reason to send the round's message to this process again. */
    public boolean repeatsTo(int process) {
        return timing instanceof TimedFallback fallback && fallback.repeatsTo(process);
    }

    /** Whether a message of this round shows that its sender is back, and has probably missed the current one. */
    public boolean welcomes(int process, int round, long now) {
        return timing instanceof TimedFallback fallback && fallback.welcomes(process, round, now);
    }

    /** Whether the others have left the current timed round behind. */
    public boolean isOvertaken(long now) {
        return timing != null && timing.isOvertaken(now);
    }

    /** The round up to which the process catches up. */
    public int goal() {
        return timing instanceof TimedFallback fallback ? fallback.goal() : others.target();
    }

    /** Whether the current round stays open even if it is complete, so that an instance that cannot be decided rests. */
    public boolean isResting() {
        return timing instanceof TimedFallback fallback && fallback.isResting();
    }

    /** Whether the current round ends because nobody is left to wait for, given who has been heard of in it. */
    public boolean isComplete(IntPredicate heard, long now) {
        return timed != null && (isTimed() || timed.isHopeful()) && timed.isComplete(heard, now);
    }
}
