package dev.earshot.log.repair;

/** Relates the lineage of a restored or recovered log to that of the log that it replaces. */
public final class LogLineage {
    private static final int RANDOM_BITS = 24;
    private static final int GENERATIONS = 64;

    private LogLineage() {}

    /** A new lineage, whose upper bits count one generation further. */
    public static long after(long lineage, long random) {
        return (((lineage >>> RANDOM_BITS) + 1) << RANDOM_BITS) | (random >>> (Long.SIZE - RANDOM_BITS)) | 1;
    }

    /** Whether two different ones were made from the same, so that neither replaces the other. */
    public static boolean areRivals(long one, long other) {
        return one >>> RANDOM_BITS == other >>> RANDOM_BITS;
    }

    /** Whether the first descends from the second. Unrelated ones pass with a probability of 2^-34. */
    public static boolean replaces(long later, long earlier) {
        long generations = (later >>> RANDOM_BITS) - (earlier >>> RANDOM_BITS);
        return generations > 0 && generations <= GENERATIONS;
    }
}
