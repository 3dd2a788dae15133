package dev.earshot.runtime.progress;

import org.jspecify.annotations.Nullable;

/**
 * What some batches of messages carry for the rules that pace their members.
 *
 * @param lateness null unless the sender looks for late members, or answers one that does
 */
public record PaceReport(Timestamps timestamps, @Nullable LatenessReport lateness) {
    /** A report that says nothing. */
    public static final PaceReport EMPTY = new PaceReport(new Timestamps(Timestamps.NONE, Timestamps.NONE), null);

    /** This report, with that one on late members in place of its own. */
    public PaceReport with(@Nullable LatenessReport other) {
        return new PaceReport(timestamps, other);
    }
}
