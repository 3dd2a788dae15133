package dev.earshot.runtime.core;

import org.jspecify.annotations.NullMarked;

/**
 * When a process that is behind closes its round to catch up.
 *
 * @param senders how many; {@link Integer#MAX_VALUE} means never
 * @deprecated use {@link dev.earshot.runtime.policy.CatchUp}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public record CatchUp(int senders) {
    /** Checks the number. */
    public CatchUp {
        if (senders < 1) {
            throw new IllegalArgumentException("catch up after " + senders + " senders; at least 1 is needed");
        }
    }

    /** On the first message of a higher round. */
    public static CatchUp onFirst() {
        return new CatchUp(1);
    }

    /** When this many processes have sent from higher rounds, {@code senders >= 1}. */
    public static CatchUp after(int senders) {
        return new CatchUp(senders);
    }

    /** Never: rounds close by themselves. */
    public static CatchUp never() {
        return new CatchUp(Integer.MAX_VALUE);
    }

    /** Converts this rule to the type that replaces this one. */
    public dev.earshot.runtime.policy.CatchUp current() {
        return new dev.earshot.runtime.policy.CatchUp(senders);
    }

    @Override
    public String toString() {
        return current().toString();
    }
}
