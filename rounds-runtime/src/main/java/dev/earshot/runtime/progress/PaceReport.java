package dev.earshot.runtime.progress;

import java.util.List;

/**
 * What some batches of messages carry for the windows of their members.
 *
 * @param isBounded whether the sender holds instances back, or may soon
 * @param begun instances in which the sender has sent its first messages since its last report, if the receiver is bounded
 */
public record PaceReport(Timestamps timestamps, boolean isBounded, List<Long> begun) {
    /** A report names at most this many instances. */
    public static final int MOST_BEGUN = 1024;
}
