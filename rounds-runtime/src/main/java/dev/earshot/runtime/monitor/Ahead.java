package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.RunRecord.Closed;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** What the processes of a run did in rounds that its lock-step cut has not reached yet. */
final class Ahead {
    private final List<Deque<Done>> closed = new ArrayList<>();
    private final boolean[] stopped;
    /** By process: where its code threw; null if it did not, or that has been looked at. */
    private final Failed[] failed;

    /** A round that a process closed, and the state that it came to; null if that is not known. */
    record Done(Closed closed, Object[] state) {}

    /**
     * Where the code of a process threw.
     *
     * @param heardOf whom it had heard of in the round; null if that is not a round of lock-step
     * @param cause what it threw; null if that is not known
     */
    record Failed(PidSet heardOf, ProcessFailure cause) {
        /** Whether it is known to have thrown for another reason than that the stack of its thread was too small. */
        boolean isOfCode() {
            return cause != null && !(cause.getCause() instanceof StackOverflowError);
        }
    }

    Ahead(int n) {
        this.stopped = new boolean[n];
        this.failed = new Failed[n];
        for (int p = 0; p < n; p++) {
            closed.add(new ArrayDeque<>());
        }
    }

    void close(Pid p, Done round) {
        closed.get(p.index()).addLast(round);
    }

    void fail(Pid p, Failed where) {
        failed[p.index()] = where;
    }

    void stop(Pid p) {
        stopped[p.index()] = true;
    }

    void stopAll() {
        Arrays.fill(stopped, true);
    }

    /** Whether the cut has come to the last round that the process closed so far. */
    boolean isReached(Pid p) {
        return closed.get(p.index()).isEmpty();
    }

    boolean hasStopped(Pid p) {
        return stopped[p.index()];
    }

    boolean hasFailed(Pid p) {
        return failed[p.index()] != null;
    }

    /** Where the process threw, if that was the round of the cut before; it is told once. */
    Failed takeFailure(Pid p) {
        Failed it = failed[p.index()];
        if (it == null || it.heardOf() == null || !isReached(p) || !stopped[p.index()]) {
            return null;
        }
        failed[p.index()] = null;
        return it;
    }

    /** Whether all have stopped, and the cut has come to their last rounds. */
    boolean isOver() {
        for (int p = 0; p < stopped.length; p++) {
            if (!stopped[p] || !closed.get(p).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Whether it is known what everybody does in the next round, and somebody does something. */
    boolean isComplete() {
        boolean somebody = false;
        for (int p = 0; p < stopped.length; p++) {
            if (!closed.get(p).isEmpty()) {
                somebody = true;
            } else if (!stopped[p]) {
                return false;
            } else if (failed[p] != null && failed[p].heardOf() != null) {
                somebody = true;
            }
        }
        return somebody;
    }

    /** The heard-of sets of the next round; what processes did that executed it is added to the map. */
    HeardOfSets next(Map<Pid, Done> executed) {
        List<PidSet> sets = new ArrayList<>();
        PidSet stoppedHears = null;
        PidSet absent = PidSet.empty();
        for (int p = 0; p < stopped.length; p++) {
            PidSet heard = failed[p] == null ? null : failed[p].heardOf();
            if (!closed.get(p).isEmpty()) {
                Done round = closed.get(p).removeFirst();
                executed.put(Pid.of(p), round);
                heard = round.closed().heardOf();
            }
            sets.add(heard);
            absent = heard == null ? absent.with(Pid.of(p)) : absent;
            stoppedHears = stoppedHears == null ? heard : stoppedHears;
        }
        PidSet silent = stoppedHears;
        sets.replaceAll(heard -> heard == null ? silent : heard);
        return HeardOfSets.of(sets).observed(absent);
    }
}
