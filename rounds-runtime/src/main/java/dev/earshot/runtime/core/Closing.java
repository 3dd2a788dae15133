package dev.earshot.runtime.core;

import org.jspecify.annotations.NullMarked;

/**
 * When a round may close before its time is over.
 *
 * @param rule which rule it is
 * @param count how many messages for {@link Rule#FIRST}, a for {@link Rule#MORE_THAN}; otherwise 0
 * @param of b for {@link Rule#MORE_THAN}; otherwise 0
 * @deprecated use {@link dev.earshot.runtime.policy.Closing}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public record Closing(Rule rule, int count, int of) {
    /** The rules. */
    public enum Rule {
        /** When the algorithm has heard enough. */
        ENOUGH,
        /** When all processes have been heard. */
        ALL,
        /** Not before its time is over. */
        TIMEOUT_ONLY,
        /** When the coordinator of the phase has been heard; at the coordinator itself, when it has heard enough. */
        COORDINATOR,
        /** When so many processes have been heard. */
        FIRST,
        /** When more than a/b of all processes have been heard. */
        MORE_THAN
    }

    /** When it has heard {@linkplain dev.earshot.specs.Round#enough enough}, whatever the content makes of that. */
    public static final Closing ENOUGH = new Closing(Rule.ENOUGH, 0, 0);
    /** When it has heard from all processes. */
    public static final Closing ALL = new Closing(Rule.ALL, 0, 0);
    /** Never: rounds last as long as their timeout, or until others are ahead. */
    public static final Closing TIMEOUT_ONLY = new Closing(Rule.TIMEOUT_ONLY, 0, 0);
    /** When it has heard from the process whose turn the phase is; at that process, when it has heard enough. */
    public static final Closing COORDINATOR = new Closing(Rule.COORDINATOR, 0, 0);

    /** Checks the numbers. */
    public Closing {
        if (rule == Rule.FIRST && count < 1) {
            throw new IllegalArgumentException("count = " + count + "; a round closes on 1 message or more");
        }
        if (rule == Rule.MORE_THAN && (count < 0 || count >= of)) {
            throw new IllegalArgumentException(
                    "more than " + count + "/" + of + "; expected a fraction from 0 to below 1");
        }
    }

    /** When so many processes have been heard, or all if there are fewer, {@code count >= 1}. */
    public static Closing first(int count) {
        return new Closing(Rule.FIRST, count, 0);
    }

    /** When more than this part of all processes have been heard, {@code 0 <= numerator < denominator}. */
    public static Closing moreThan(int numerator, int denominator) {
        return new Closing(Rule.MORE_THAN, numerator, denominator);
    }

    /** When a majority of all processes have been heard. */
    public static Closing quorum() {
        return moreThan(1, 2);
    }

    /** Converts this rule to the type that replaces this one. */
    public dev.earshot.runtime.policy.Closing current() {
        return new dev.earshot.runtime.policy.Closing(
                dev.earshot.runtime.policy.Closing.Rule.valueOf(rule.name()), count, of);
    }

    @Override
    public String toString() {
        return current().toString();
    }
}
