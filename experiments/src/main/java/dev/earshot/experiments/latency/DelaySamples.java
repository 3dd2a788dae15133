package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Delay;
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

    /** The doubt about a trace that has this column, and is not told whether it is a clock. */
    static String doubtAboutTimes(String column) {
        return "column " + column + " may have the times of its rows; add the option 'time " + column
                + "' or 'every 1s' to replay by the clock, or 'time none' to give each message the next row";
    }

    /** Draws as {@link dev.earshot.runtime.faults.Delay#measured} does, or replays a trace on each link. */
    Links links(DelayFileOptions options) {
        if (count == 0) {
            throw new IllegalArgumentException(file + " has no delays");
        }
        long[] all = count < nanos.length / 2 ? Arrays.copyOf(nanos, count) : nanos;
        int size = count;
        if (options.isTrace()) {
            boolean anywhere = options.startsAtRandom();
            return Links.all(Delay.perLink(link -> {
                long[] next = {anywhere ? link.random().nextInt(size) : 0};
                return random -> all[(int) (next[0]++ % size)];
            }));
        }
        return Links.all(random -> all[random.nextInt(size)]);
    }
}
