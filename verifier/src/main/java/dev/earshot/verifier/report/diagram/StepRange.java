package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.PidSet;

/**
 * The part of a run that is shown. What lies outside the run is ignored.
 *
 * @param firstStep an index into {@link RunView#steps}
 * @param lastStep inclusive
 */
public record StepRange(int firstStep, int lastStep, PidSet processes) {
    /** The whole run. */
    public static StepRange all(RunView run) {
        return new StepRange(0, run.last(), PidSet.all(run.n()));
    }

    /** The number of processes times the number of steps. */
    long boxes() {
        return (lastStep - firstStep + 1L) * processes.size();
    }

    /** The part that the run has, with at least one step and one process. */
    StepRange within(RunView run) {
        int first = Math.max(0, Math.min(firstStep, run.last()));
        PidSet shown = processes.and(PidSet.all(run.n()));
        return new StepRange(
                first, Math.max(first, Math.min(lastStep, run.last())), shown.isEmpty() ? PidSet.all(run.n()) : shown);
    }
}
