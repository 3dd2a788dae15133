package dev.earshot.experiments.outcome;

import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/**
 * Which members some instances did without, and how many instances did so.
 *
 * @param members those that were sidelined in at least one instance
 * @param instances in how many instances some process sidelined some member
 */
@NullMarked
public record SidelinedCount(PidSet members, long instances) {
    /** Of instances that sidelined nobody. */
    public static final SidelinedCount NONE = new SidelinedCount(PidSet.empty(), 0);

    /** Whether no instance sidelined anybody. */
    public boolean isEmpty() {
        return instances == 0;
    }

    /** Returns the count of the instances of both. */
    SidelinedCount plus(SidelinedCount other) {
        return other.isEmpty() ? this : new SidelinedCount(members.or(other.members), instances + other.instances);
    }
}
