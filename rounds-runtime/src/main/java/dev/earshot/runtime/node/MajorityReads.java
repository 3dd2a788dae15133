package dev.earshot.runtime.node;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Whether a majority settles the reads of a member: as its {@link ReadQuorum} says, or else by a guess. */
@NullMarked
final class MajorityReads {
    private final GroupDefinition<?> blueprint;
    private final boolean isPlausible;
    private final Consumer<String> warnings;
    private boolean hasWarned;

    /** @param isPlausible false if the algorithm's specification lets each side of a partition decide */
    MajorityReads(GroupDefinition<?> blueprint, boolean isPlausible, Consumer<String> warnings) {
        this.blueprint = blueprint;
        this.isPlausible = isPlausible;
        this.warnings = warnings;
    }

    boolean areAllowed() {
        return blueprint.readQuorum == null
                ? isPlausible && !blueprint.minorityMayDecide()
                : blueprint.readQuorum == ReadQuorum.MAJORITY;
    }

    /** An instance has read as empty, although some member has not answered. */
    void settled(long instance) {
        if (blueprint.readQuorum == null && !hasWarned) {
            hasWarned = true;
            warnings.accept("reads instance " + instance + " as empty although not all members have answered; it only"
                    + " guesses that no minority of " + blueprint.protocol.name()
                    + " can decide alone; give its builder"
                    + " readQuorum(ReadQuorum.ALL), or ReadQuorum.MAJORITY if every decision needs a majority");
        }
    }
}
