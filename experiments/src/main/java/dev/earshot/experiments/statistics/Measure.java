package dev.earshot.experiments.statistics;

import java.util.Map;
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

    /** The mean time from a proposal to the end of the good rounds of a termination claim, in milliseconds. */
    public static final Measure GOOD_ROUNDS = new Measure("good-rounds-ms");

    /** The share of the instances that ended without those rounds. If there are any, {@link #GOOD_ROUNDS} is a lower bound. */
    public static final Measure NO_GOOD_ROUNDS = new Measure("no-good-rounds");

    private static final Map<Measure, String> BUILT_IN = Map.of(
            TIMEOUT, "mean timeout in ms",
            TIMED_OUT, "share of rounds closed by timeout",
            GOOD_ROUNDS, "time until the good rounds in ms",
            NO_GOOD_ROUNDS, "share of instances without good rounds");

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
        return BUILT_IN.containsKey(this) || isOfOneRound();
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
        return BUILT_IN.getOrDefault(this, label);
    }
}
