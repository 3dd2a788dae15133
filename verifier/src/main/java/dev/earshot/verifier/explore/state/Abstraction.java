package dev.earshot.verifier.explore.state;

import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a search leaves out of its states besides names, values and phases. Only the search of all runs uses any of this;
 * counterexamples, cycles and pictures are made without.
 *
 * @param trace what the code reads and which fields are forgotten, or null where the code has no probes
 * @param decision the index of the field of which only the decided value is kept, and not who has it; or -1
 * @param ballots the fields that hold ballots of which only the order is kept, or null
 * @param permutesNames whether states are merged that differ in the names of processes, also inside their fields
 * @param isLarge whether an earlier search has grown so large that an analysis of each claim pays
 */
@NullMarked
public record Abstraction(
        @Nullable FieldTrace trace,
        int decision,
        @Nullable TimestampAbstraction ballots,
        boolean permutesNames,
        boolean isLarge) {
    static final Abstraction NONE = new Abstraction(null, -1, null, false, false);
}
