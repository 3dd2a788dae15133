package dev.earshot.cli.ui.worker;

import dev.earshot.specs.diagram.ProcessStep;
import dev.earshot.specs.diagram.RunView;
import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/**
 * The loop of a lasso that was opened. A draft outlives a recompilation, and the loop was found for the code of that
 * time, so it is marked only while the run goes through the same states.
 *
 * @param start the index of the first round that repeats
 * @param states a hash of all states of the run
 */
@NullMarked
public record DraftLoop(int start, int states) implements Serializable {
    static DraftLoop of(int start, RunView run) {
        return new DraftLoop(start, hash(run));
    }

    /** The run with this loop, if it still has the same states. */
    RunView markedIn(RunView run) {
        return hash(run) == states ? run.withLoop(start) : run;
    }

    private static int hash(RunView run) {
        return run.steps().stream()
                .map(step -> step.cells().stream().map(ProcessStep::values).toList())
                .toList()
                .hashCode();
    }
}
