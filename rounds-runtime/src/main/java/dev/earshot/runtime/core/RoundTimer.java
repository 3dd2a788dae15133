package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.AttemptClock;
import dev.earshot.runtime.progress.ProgressState;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The one timer of an instance. {@link Rounds} says when a round waits, and this class for how long.
 *
 * <p>Three times are involved, all in nanoseconds. The policy gives a timeout. The runtime's rules may lengthen that to the
 * round's {@linkplain #timeout() timeout}. The timer that is set may differ again: a timed round, for example, wakes several
 * times to repeat its messages. {@link #timerFor} has all these steps, and {@link #ruleBehind} names the rule of a change.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class RoundTimer {
    /** Where the current round's wait stands. A held timer is running too, but for {@link #HELD}. */
    enum State {
        /** The round has just opened, or its timer is void. It gets one if it stays open. */
        UNSET,
        RUNNING,
        /** The round's timeout has passed. It gets another timer if it may not close yet. */
        OVERDUE,
        /** It has got that timer, which only repeats its messages. */
        REPEATING
    }

    /** Whether the timeouts of the instance have ever been held. */
    private enum Holding {
        NEVER,
        /** Only while the instance was dormant, so it has lost nothing. */
        BEFORE_SENDING,
        /** After it had sent, so its messages may be lost in an outage. */
        AFTER_SENDING
    }

    /** The timer of a round whose timeout is held. */
    private static final long HELD = TimeoutPolicy.LONGEST.toNanos();

    private final Rounds<?> rounds;
    private final ProcessContext<?> context;
    private final Timing timing;
    private final HelpNotices help;
    private final AttemptClock attempt = new AttemptClock();

    private State state = State.UNSET;
    private Holding holding = Holding.NEVER;

    /** Null unless the member has flow control. */
    private @Nullable TimeoutFloor floor;

    /** How long earlier instances have had to wait in a round; usually 0. */
    private long leastWait;

    /** What the policy gave for the timeout that was set last. */
    private long policyTimeout;

    private long timeout;
    private long deadline;

    /** Whether the floor has set that timeout. */
    private boolean isRaised;

    RoundTimer(Rounds<?> rounds, ProcessContext<?> context, Timing timing, HelpNotices help) {
        this.rounds = rounds;
        this.context = context;
        this.timing = timing;
        this.help = help;
    }

    /** Resets it for another instance. The floor stays. */
    void clear() {
        state = State.UNSET;
        timing.clear();
    }

    /** The instance begins or resumes. */
    void start() {
        attempt.start(rounds.now);
        holding = Holding.NEVER;
        if (context.memory != null) {
            leastWait = context.memory.leastWait();
        }
    }

    /** A round opens. */
    void opened() {
        attempt.opened(rounds.now);
        state = State.UNSET;
        timing.opened(rounds.current, rounds.now);
    }

    boolean isSet() {
        return state == State.RUNNING || state == State.REPEATING;
    }

    /** Whether the timeout of the current round has passed. */
    boolean isOverdue() {
        return state == State.OVERDUE || state == State.REPEATING;
    }

    /** The timer has run out, or no longer fits. The next one replaces it. */
    void unset() {
        state = isOverdue() ? State.OVERDUE : State.UNSET;
    }

    /** The timer that has run out counts as the round's timeout. */
    void becomeOverdue() {
        assert !isSet() : state;
        state = State.OVERDUE;
    }

    /** Gives the round a whole timeout from now on. The policy is asked once, as it may draw a random number. */
    void arm() {
        state = isOverdue() ? State.REPEATING : State.RUNNING;
        if (rounds.pacing != null) {
            rounds.pacing.timer = SynchroniserAdapter.NEVER;
        }
        policyTimeout = rounds.isSynchronous()
                ? timing.initial(rounds.current, rounds.kind)
                : timing.nanos(rounds.current, rounds.kind);
        context.longestTimeout = Math.max(context.longestTimeout, policyTimeout);
        if (context.sidelining != null) {
            context.sidelining.armed(policyTimeout);
        }
        set(timerFor(policyTimeout));
    }

    /** Starts the round's timeout, and returns the time for which the timer is set. */
    private long timerFor(long ofPolicy) {
        // 1. The rule memory: the round waits as long as earlier ones had to, if the policy goes that far.
        timeout = ofPolicy < leastWait ? backedOffTowardsLeastWait(ofPolicy) : ofPolicy;

        // 2. Flow control: the timeout outlasts the measured round trips.
        long least = floor != null && floor.mayExceed(timeout) ? floor() : 0;
        isRaised = least > timeout;
        timeout = Math.max(timeout, least);
        startTimeout();

        // 3. A parked instance does not time out.
        if (attempt.isHeld()) {
            return HELD;
        }
        // 4. A process that has its result only waits to be asked.
        if (rounds.afterwards.isQuiet()) {
            return Math.min(HELD, timeout);
        }
        // 5. A timed round wakes earlier, to repeat its messages.
        return rounds.pace == null ? timeout : rounds.pace.interval(timeout, rounds.now);
    }

    private long backedOffTowardsLeastWait(long ofPolicy) {
        return context.mayProbePolicy
                ? timing.backedOff(rounds.current, rounds.kind, ofPolicy, leastWait)
                : Math.min(leastWait, context.longestTimeout);
    }

    private long floor() {
        return floor == null ? 0 : floor.nanos(rounds.afterwards.hasBegun(), rounds.awaited());
    }

    private void startTimeout() {
        if (context.isMeasured) {
            context.model.armed(timeout, rounds.hasOutput());
        }
        deadline = rounds.now + timeout;
        attempt.armed(timeout);
        if (rounds.pace != null) {
            rounds.pace.arm(timeout, rounds.now);
        }
    }

    /** Sets every timer but a synchroniser's alarm. So a rule that changes a timer counts as help without doing anything for that. */
    private void set(long nanos) {
        RuntimeRule rule = ruleBehind(nanos);
        if (rule != null) {
            help.report(rule);
        }
        rounds.effects.setTimer(rounds.current, nanos);
    }

    /**
     * The rule by which a timer of this length is not the policy's; null if it is. The deadlines of synchronous rounds are
     * sums of the policy's timeouts.
     */
    public @Nullable RuntimeRule ruleBehind(long nanos) {
        return attempt.isHeld() || (nanos != policyTimeout && !rounds.isSynchronous()) ? overridingRule() : null;
    }

    /** The rule is only a label: studies count all alike. */
    private RuntimeRule overridingRule() {
        if (isRaised || attempt.isHeld()) {
            return RuntimeRule.FLOW_CONTROL;
        }
        if (rounds.hasFallenBack()) {
            return RuntimeRule.FALLBACK;
        }
        return leastWait > 0 && !wasHeld() ? RuntimeRule.MEMORY : RuntimeRule.FLOW_CONTROL;
    }

    /** Counts it as help that the process does not wait as its policy says. */
    void reportOverride() {
        help.report(overridingRule());
    }

    /** Sets the timer of a timed round for the next part of its timeout. */
    void setNextPart(ProgressState pace) {
        set(pace.interval(timeout, rounds.now));
    }

    /** Sets the timer for the alarm of the synchroniser, if that comes before the timeout. */
    void setAlarm() {
        SynchroniserAdapter pacing = rounds.pacing;
        if (pacing != null && rounds.isRunning() && !rounds.isTimed() && !attempt.isHeld()) {
            long wanted =
                    pacing.alarm < deadline && !rounds.afterwards.isQuiet() ? pacing.alarm : SynchroniserAdapter.NEVER;
            if (wanted != pacing.timer) {
                pacing.timer = wanted;
                rounds.effects.setTimer(rounds.current, Math.max(1, Math.min(wanted, deadline) - rounds.now));
            }
        }
    }

    /**
     * The timer has run out. Returns whether that is no timeout, since the round is held or waits anew. A timeout would spoil a
     * round whose messages are only queued, and add to the queues.
     */
    boolean putsOffTimeout() {
        boolean putsOff = attempt.isHeld() || waitsAnew();
        if (putsOff) {
            help.report(RuntimeRule.FLOW_CONTROL);
        }
        return putsOff;
    }

    private boolean waitsAnew() {
        if (isMuchLonger(floor())) {
            restart();
            setAlarm();
            return true;
        }
        return false;
    }

    /** Whether the time exceeds the timeout by more than a quarter, so that a new timer is worth its delay. */
    private boolean isMuchLonger(long nanos) {
        return nanos > timeout + timeout / 4;
    }

    private void restart() {
        attempt.renew(rounds.now);
        arm();
    }

    /** Shortens a timeout that the floor has raised, if the floor has fallen far below what is left of it. */
    void followFloorDown() {
        if (isSet() && isRaised && 2 * floor() < deadline - rounds.now) {
            restart();
            setAlarm();
        }
    }

    /** The timeouts are as if none had expired in this instance. */
    void resetBackoff() {
        if (timing.hasExpired()) {
            timing.clear();
            arm();
            setAlarm();
        }
    }

    /** A quiet process is asked for help, so a timer that was meant for its silence is void. */
    void endQuiet() {
        if (rounds.isTimed()) {
            unset();
        }
    }

    /** No round times out from now on. */
    void hold(boolean hasSent) {
        attempt.hold(rounds.now);
        holding = hasSent || wasInterrupted() ? Holding.AFTER_SENDING : Holding.BEFORE_SENDING;
        leastWait = 0;
        set(HELD);
    }

    /** Rounds time out again, the current one after a whole timeout. */
    void release() {
        resumeClocks();
        timing.clear();
        leastWait = context.memory == null ? 0 : context.memory.leastWait();
        arm();
    }

    /** The process has its result, which ends any holding. */
    void decided() {
        if (attempt.isHeld()) {
            resumeClocks();
        }
    }

    private void resumeClocks() {
        attempt.release(rounds.now);
        timing.resumed(rounds.now);
    }

    boolean isHeld() {
        return attempt.isHeld();
    }

    boolean wasHeld() {
        return holding != Holding.NEVER;
    }

    /** Whether the timeouts were held after the process had sent. */
    boolean wasInterrupted() {
        return holding == Holding.AFTER_SENDING;
    }

    long leastWait() {
        return leastWait;
    }

    /** The round closes. Tells the member's memory whether a lengthened wait was of use. */
    void noteWait(Cause cause) {
        long waited = attempt.closed(rounds.now);
        if (leastWait == 0 || context.memory == null || rounds.isTimed()) {
            return;
        }
        if (cause == Cause.ENOUGH) {
            context.memory.sufficed(waited, rounds.now);
        } else if (waited > 0) {
            context.memory.waitedInVain(cause == Cause.CATCH_UP && isSet());
        }
    }

    /** From now on no timeout is shorter than this says, also in later instances. */
    public void setFloor(TimeoutFloor least) {
        floor = least;
    }

    /** The timeout that was set last. */
    public long timeout() {
        return timeout;
    }

    /** How many timeouts count towards the back-off. */
    public int expiredTimeouts() {
        return timing.expired();
    }

    /** For how long the instance has tried to decide. */
    public AttemptClock attempt() {
        return attempt;
    }
}
