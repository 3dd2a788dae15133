package dev.earshot.runtime.client;

import dev.earshot.runtime.wire.Wire;
import org.jspecify.annotations.NullMarked;

/** Chooses a client's next instance. Numbers near the last possible one do not count: a typo would use up all others. */
@NullMarked
final class InstanceNumbering {
    private static final long FAR = Wire.LAST_INSTANCE - (1L << 32);

    private long last;
    private long lastFar;
    private boolean isInformed;

    void proposed(long instance) {
        if (instance > FAR) {
            lastFar = Math.max(lastFar, instance);
        } else {
            last = Math.max(last, instance);
        }
    }

    /** A member's status has this highest number. A far one hides the others. */
    void reported(long highest) {
        proposed(highest);
        isInformed |= highest <= FAR;
    }

    /** Without a report of the lower numbers, any of them may be in use. */
    long next() {
        return (isInformed ? last : Math.max(last, lastFar)) + 1;
    }
}
