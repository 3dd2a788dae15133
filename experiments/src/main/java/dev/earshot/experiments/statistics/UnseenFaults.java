package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/**
 * What faults that no run had could do to a sample. Every statistic allows for them: an event that a sample did not have
 * can still be expected ln(1 / risk) times in one of its size, which is the "rule of three" at a risk of 5 %.
 *
 * @param nanos what one such fault adds to the sum of the latencies
 * @param instances how many instances it meets, at least 1
 * @param exposed the share of all runs that meets a fault of which these runs have shown too little
 */
@NullMarked
public record UnseenFaults(double nanos, double instances, double exposed) {
    /** Where no round can stall. A single event may still be missing. */
    public static final UnseenFaults NONE = new UnseenFaults(0, 1, 0);

    /** How many such faults a sample can lack. */
    static double count(double risk) {
        return -StrictMath.log(risk);
    }

    /** How many instances they meet after their first ones, by lasting. An interval over instances lacks these. */
    double furtherInstances(double risk) {
        return count(risk) * (instances - 1);
    }
}
