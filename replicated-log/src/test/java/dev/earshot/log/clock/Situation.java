package dev.earshot.log.clock;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The members and their clocks after a history of events, all within the manual's assumptions. It knows nothing of any
 * rule. Times are milliseconds.
 *
 * <p>The members are the voters and one spare, which can take the place of p2. Only p0 and p1 ever lead. The voters from
 * p3 on are alike, so an event concerns one of them only if an earlier event has concerned the one before.
 */
final class Situation {
    static final int LEADERS = 2;

    private static final int REPLACEABLE = 2;

    /** So long after its correction, a clock must not go wrong again, and counts as wrong in a change of the voters. */
    private static final long RIGHT_FOR = 7000;

    /** A suspend is hidden if the wall clock is set back by its length, give or take this. */
    private static final long UNNOTICED = 1000;

    enum State {
        RUNNING,
        STOPPED,
        PAUSED,
        /** Paused, and its monotonic clock stands still. */
        SUSPENDED,
        /** It runs, and its frames are held up. */
        DELAYED
    }

    final int voters;
    final State[] states;
    final long[] errors;

    /** How far an earlier fault has left the log's time ahead. */
    final long lead;

    @Nullable
    Situation previous;

    long since;
    int leader;
    boolean isIdle;
    boolean isReplaced;

    private final long[] changedAt;

    /** The wall clock of a suspended member when it was suspended. */
    private final long[] suspendedAt;

    private int touched = REPLACEABLE;
    private String event = "start";

    private Situation(int voters, long lead) {
        this.voters = voters;
        this.lead = lead;
        states = new State[voters + 1];
        errors = new long[voters + 1];
        changedAt = new long[voters + 1];
        suspendedAt = new long[voters + 1];
        for (int p = 0; p <= voters; p++) {
            states[p] = State.RUNNING;
            changedAt[p] = -RIGHT_FOR;
        }
    }

    private Situation(Situation before, long now, String event) {
        voters = before.voters;
        lead = before.lead;
        states = before.states.clone();
        errors = before.errors.clone();
        changedAt = before.changedAt.clone();
        suspendedAt = before.suspendedAt.clone();
        leader = before.leader;
        isIdle = before.isIdle;
        isReplaced = before.isReplaced;
        touched = before.touched;
        previous = before;
        since = now;
        this.event = event;
    }

    /** All members run, and any minority of the clocks has any of these errors. */
    static List<Situation> starts(int voters, long lead, long[] errors) {
        List<Situation> starts = new ArrayList<>();
        new Situation(voters, lead).addStarts(0, errors, starts);
        return starts;
    }

    private void addStarts(int from, long[] options, List<Situation> starts) {
        starts.add(this);
        for (int p = from; p < voters && p <= touched + 1 && 2 * (wrongVoters() + 1) < voters; p++) {
            for (long error : options) {
                Situation start = new Situation(this, 0, event + ", p" + p + " is off by " + error);
                start.previous = null;
                start.errors[p] = error;
                start.touched = Math.max(touched, p);
                start.addStarts(p + 1, options, starts);
            }
        }
    }

    boolean votes(int p) {
        return p != (isReplaced ? REPLACEABLE : voters);
    }

    private int wrongVoters() {
        int wrong = 0;
        for (int p = 0; p <= voters; p++) {
            wrong += votes(p) && errors[p] != 0 ? 1 : 0;
        }
        return wrong;
    }

    /** What each event that can happen at this time leads to. A clock can take any of these errors. */
    List<Situation> next(long now, long[] options) {
        List<@Nullable Situation> next = new ArrayList<>();
        for (int p = 0; p <= voters; p++) {
            if (p == voters ? isReplaced : p <= touched + 1) {
                next.add(withError(now, p, 0));
                for (long error : options) {
                    next.add(withError(now, p, error));
                }
                for (State state : State.values()) {
                    boolean differsFromPause = state != State.SUSPENDED || p < LEADERS;
                    next.add(differsFromPause ? withState(now, p, p, state) : null);
                }
            }
        }
        for (State state : List.of(State.RUNNING, State.STOPPED, State.PAUSED, State.SUSPENDED)) {
            next.add(withState(now, 0, voters, state));
        }
        next.add(withOtherLeader(now));
        next.add(withOtherLoad(now));
        next.add(withOtherVoter(now));
        List<Situation> possible = new ArrayList<>(next.size());
        for (Situation each : next) {
            if (each != null) {
                possible.add(each);
            }
        }
        return possible;
    }

    /** If too many clocks would be wrong, the one that has been wrong longest is corrected at the same moment. */
    private @Nullable Situation withError(long now, int p, long error) {
        if (errors[p] == error || (errors[p] == 0 && now - changedAt[p] < RIGHT_FOR)) {
            return null;
        }
        Situation next = new Situation(this, now, "p" + p + " is off by " + error);
        next.errors[p] = error;
        next.changedAt[p] = now;
        next.touched = p < voters ? Math.max(touched, p) : touched;
        if (2 * next.wrongVoters() >= voters) {
            int oldest = -1;
            for (int q = 0; q <= voters; q++) {
                boolean isOlder = oldest < 0 || changedAt[q] < changedAt[oldest];
                oldest = q != p && votes(q) && errors[q] != 0 && isOlder ? q : oldest;
            }
            next.errors[oldest] = 0;
            next.changedAt[oldest] = now;
            next.event += " and p" + oldest + " is corrected";
        }
        return next;
    }

    /** Those of the members from the first to the last that run take the state, or those that do not run come back. */
    @Nullable
    Situation withState(long now, int first, int last, State state) {
        String who = first == last ? "p" + first + " is " : "all are ";
        Situation next = new Situation(this, now, who + state.name().toLowerCase(Locale.ROOT));
        int changed = 0;
        for (int p = first; p <= last; p++) {
            if ((states[p] == State.RUNNING) != (state == State.RUNNING)) {
                long wall = now + errors[p];
                boolean isHidden = Math.abs(wall - suspendedAt[p]) <= UNNOTICED;
                if (states[p] == State.SUSPENDED && isHidden && wasSetInSuspend(p)) {
                    return null;
                }
                next.states[p] = state;
                next.suspendedAt[p] = wall;
                changed++;
            }
        }
        next.touched = first == last && first < voters ? Math.max(touched, first) : touched;
        return changed > (first == last ? 0 : 1) ? next : null;
    }

    private boolean wasSetInSuspend(int p) {
        return previous != null
                && states[p] == State.SUSPENDED
                && (previous.errors[p] != errors[p] || previous.wasSetInSuspend(p));
    }

    private Situation withOtherLeader(long now) {
        Situation next = new Situation(this, now, "p" + (1 - leader) + " leads");
        next.leader = 1 - leader;
        return next;
    }

    private Situation withOtherLoad(long now) {
        Situation next = new Situation(this, now, isIdle ? "the log is busy" : "the log is idle");
        next.isIdle = !isIdle;
        return next;
    }

    private @Nullable Situation withOtherVoter(long now) {
        Situation next = new Situation(this, now, "p" + (isReplaced ? voters : REPLACEABLE) + " is replaced");
        next.isReplaced = !isReplaced;
        int latelyWrong = 0;
        for (int p = 0; p <= voters; p++) {
            latelyWrong += next.votes(p) && (errors[p] != 0 || now - changedAt[p] < RIGHT_FOR) ? 1 : 0;
        }
        return 2 * latelyWrong < voters ? next : null;
    }

    /** The history goes on until the log is busy and all members are back, one at a time. Null if it cannot. */
    @Nullable
    Situation healed(long now, long interval) {
        if (isIdle) {
            return withOtherLoad(now).healed(now + interval, interval);
        }
        for (int p = 0; p <= voters; p++) {
            if (states[p] != State.RUNNING && votes(p)) {
                Situation next = withState(now, p, p, State.RUNNING);
                return next == null ? null : next.healed(now + interval, interval);
            }
        }
        return this;
    }

    @Override
    public String toString() {
        return previous == null
                ? voters + " voters " + event + (lead == 0 ? "" : ", the log is ahead by " + lead)
                : previous + "; at " + since + " " + event;
    }
}
