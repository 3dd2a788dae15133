package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/**
 * What a policy or an algorithm records under one name, or Earshot does for every run.
 *
 * @param label that name
 */
@NullMarked
public record Measure(String label) implements Statistic {
    /** What precedes the label in study files and in the names of columns. */
    public static final String PREFIX = "measure:";

    /** The mean timeout that processes were given until they had their results, in milliseconds. */
    public static final Measure TIMEOUT = new Measure("timeout-ms");

    /** The share of the rounds that their timeout has closed. */
    public static final Measure TIMED_OUT = new Measure("timed-out");

    /** @throws IllegalArgumentException if the label is empty */
    public Measure {
        if (label.isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + PREFIX + "' lacks the name of a measure, as in " + PREFIX + "timed-out");
        }
    }

    /** {@link #TIMED_OUT} for the round of this name alone. */
    public static Measure timedOut(String round) {
        return new Measure(TIMED_OUT.label + "." + round);
    }

    /** Whether Earshot records it. */
    public boolean isBuiltIn() {
        return equals(TIMEOUT) || equals(TIMED_OUT) || isOfOneRound();
    }

    private boolean isOfOneRound() {
        return label.startsWith(TIMED_OUT.label + ".");
    }

    @Override
    public String name() {
        return PREFIX + label;
    }

    @Override
    public String words() {
        if (isOfOneRound()) {
            return "share of " + label.substring(TIMED_OUT.label.length() + 1) + " closed by timeout";
        }
        return equals(TIMEOUT) ? "mean timeout in ms" : equals(TIMED_OUT) ? "share of rounds closed by timeout" : label;
    }
}
