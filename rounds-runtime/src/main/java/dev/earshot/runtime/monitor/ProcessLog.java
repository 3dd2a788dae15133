package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.SavedCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one process did in an ordinary instance: it started, closed round after round, had at most one result, and ended.
 * A method that takes an event returns false, and keeps nothing, if the event does not fit that order.
 */
@NullMarked
final class ProcessLog {
    /** A longer instance is checked as it runs, so that its states need not be kept. */
    static final int MOST_ROUNDS = 256;

    @SuppressWarnings("ArrayRecordComponent") // never compared, and a list would cost a copy for each round
    private record Closed(
            PidSet heardOf, Cause cause, @Nullable Object[] state) {}

    private @Nullable Object @Nullable [] initial;
    private final List<Closed> rounds = new ArrayList<>();
    private @Nullable Object output;
    /** How many rounds it had closed when it put out its result. */
    private int roundsUntilOutput = Integer.MAX_VALUE;

    private @Nullable Object told;
    private @Nullable End end;

    boolean started(@Nullable Object[] state) {
        if (initial != null || end != null) {
            return false;
        }
        initial = state;
        return true;
    }

    private boolean isRunning() {
        return initial != null && told == null && end == null;
    }

    boolean closed(int round, PidSet heardOf, Cause cause, @Nullable Object[] state) {
        return isRunning()
                && round == rounds.size()
                && round < MOST_ROUNDS
                && rounds.add(new Closed(heardOf, cause, state));
    }

    boolean output(int round, Object value) {
        if (!isRunning() || output != null || round < 0 || round != rounds.size() - 1) {
            return false;
        }
        output = value;
        roundsUntilOutput = round + 1;
        return true;
    }

    boolean learned(Object value) {
        if (!isRunning() || output != null) {
            return false;
        }
        told = value;
        return true;
    }

    boolean ended(End reason) {
        if (end != null || (reason == End.LEARNED) != (told != null)) {
            return false;
        }
        end = reason;
        return true;
    }

    /** How many rounds it has closed. */
    int rounds() {
        return rounds.size();
    }

    /** Null if it has not closed that round. */
    @Nullable
    PidSet heardOf(int round) {
        return round < rounds.size() ? rounds.get(round).heardOf() : null;
    }

    /** The result that it was told; null if there is none. */
    @Nullable
    Object told() {
        return told;
    }

    /** Whether it has put out this result itself. */
    boolean hasOutput(Object value) {
        return Content.same(output, value);
    }

    /** Whether it had the state that the cut gives this process, and its output up to its result, if it got that far. */
    boolean agreesWith(SavedCut cut, int process) {
        int done = cut.round();
        if (done == 0) {
            return initial == null || cut.hasState(process, initial);
        }
        if (done > rounds.size()) {
            return true;
        }
        if (!cut.hasState(process, rounds.get(done - 1).state())) {
            return false;
        }
        Optional<?> computed = cut.output(process);
        return done < roundsUntilOutput
                ? computed.isEmpty()
                : done > roundsUntilOutput || Content.same(output, computed.orElse(null));
    }

    /** Shows the watch how this process started. */
    void replayStart(Pid p, CutWatch<?> watch) {
        if (initial != null) {
            watch.startedIn(p, initial);
        }
    }

    /** Shows the watch what it did then. */
    void replayRest(Pid p, CutWatch<?> watch) {
        for (int round = 0; round < rounds.size(); round++) {
            Closed it = rounds.get(round);
            watch.closedIn(p, it.heardOf(), it.cause(), it.state());
            if (output != null && round + 1 == roundsUntilOutput) {
                watch.output(p, round, output);
            }
        }
        if (told != null) {
            watch.learned(p, told);
        }
        if (end != null) {
            watch.ended(p, end);
        }
    }
}
