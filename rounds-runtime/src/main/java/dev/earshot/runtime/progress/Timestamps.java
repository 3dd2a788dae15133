package dev.earshot.runtime.progress;

/**
 * The times with which two members measure round trips. Either may be {@link #NONE}.
 *
 * @param sent the sender's clock in nanoseconds, which the receiver is to echo
 * @param echo a time that the receiver has sent, plus the nanoseconds for which the sender has kept it
 */
public record Timestamps(long sent, long echo) {
    /** No time. */
    public static final long NONE = Long.MIN_VALUE;
}
