package dev.earshot.runtime.progress;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What some batches of messages carry for the rules that pace their members.
 *
 * @param isBounded whether the sender holds instances back, or may soon
 * @param begun instances in which the sender has sent its first messages since its last report, if the receiver is bounded
 * @param lateness null unless the sender looks for late members, or answers one that does
 */
public record PaceReport(
        Timestamps timestamps,
        boolean isBounded,
        List<Long> begun,
        @Nullable LatenessReport lateness) {
    /** A report names at most this many instances. */
    public static final int MOST_BEGUN = 1024;

    /** A report that says nothing. */
    public static final PaceReport EMPTY =
            new PaceReport(new Timestamps(Timestamps.NONE, Timestamps.NONE), false, List.of());

    /** A report that says nothing of late members. */
    public PaceReport(Timestamps timestamps, boolean isBounded, List<Long> begun) {
        this(timestamps, isBounded, begun, null);
    }

    /** This report, with that one on late members in place of its own. */
    public PaceReport with(@Nullable LatenessReport other) {
        return new PaceReport(timestamps, isBounded, begun, other);
    }
}
