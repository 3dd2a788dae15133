package dev.earshot.cli.verify;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.RunStory;
import dev.earshot.verifier.report.diagram.RunTable;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code verify} says of an open goal before its report.
 *
 * @param step an executed counterexample
 * @param unrelated the fields that play no part in that step
 */
@NullMarked
record OpenGoalText(String goal, Optional<Trace> step, Start start, Set<String> unrelated, String advice) {
    /** Where the step starts, which decides what it shows. */
    enum Start {
        /** The goal does not follow from the invariants. */
        OF_PHASE("this step breaks it, from a state that may be unreachable"),
        /** The goal may follow from the invariants and the earlier rounds. */
        OF_LAST_ROUND("this step starts in the middle of a phase, and may be impossible");

        private final String heading;

        Start(String heading) {
            this.heading = heading;
        }
    }

    /** The goal, and how to see its step. */
    String line() {
        return "still looking for a proof of " + goal + (step.isPresent() ? "; Ctrl-C shows what is open" : "");
    }

    /** The goal with its step and the advice. */
    String whole(int tableWidth) {
        String shown = step.map(it ->
                        "  " + start.heading + "\n" + RunStory.of(it) + RunTable.without(unrelated, it, tableWidth))
                .orElse("");
        return "the open goal is " + goal + "\n" + shown + "  " + advice;
    }
}
