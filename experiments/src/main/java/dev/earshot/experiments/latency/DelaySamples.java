package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Links;
import java.util.Arrays;

/** Delays that are all equally likely, in one array that is not copied unless it must grow or is half empty. */
final class DelaySamples {
    private final String file;
    private long[] nanos;
    private int count;

    DelaySamples(String file, long expected) {
        this.file = file;
        this.nanos = new long[(int) Math.max(1, expected)];
    }

    void add(long delay) {
        if (count == DelayFile.MAX_DELAYS) {
            throw new IllegalArgumentException(file + " has more than " + count + " delays, which is the limit");
        } else if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, Math.min(DelayFile.MAX_DELAYS, 2 * count));
        }
        nanos[count++] = delay;
    }

    int count() {
        return count;
    }

    /** Draws as {@link dev.earshot.runtime.faults.Delay#measured} does. */
    Links links() {
        if (count == 0) {
            throw new IllegalArgumentException(file + " has no delays");
        }
        long[] all = count < nanos.length / 2 ? Arrays.copyOf(nanos, count) : nanos;
        int size = count;

        return Links.all(random -> all[random.nextInt(size)]);
    }
}
