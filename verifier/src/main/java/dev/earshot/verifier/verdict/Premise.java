package dev.earshot.verifier.verdict;

import java.util.Locale;

/**
 * One thing that a verdict takes to be true and does not prove.
 *
 * @param kind what it restricts
 * @param text the name that its author gave it, or a clause that states it
 */
public record Premise(Kind kind, String text) {
    /** What a premise restricts. */
    public enum Kind {
        /** The parameters and n, by {@code constrain}. */
        CONSTRAINT,
        /** The initial state, by {@code given}. */
        GIVEN,
        /** The heard-of sets of every round, by {@code assume}. */
        ASSUMPTION,
        /** The heard-of sets with which the runtime closes a round, by {@code enforce}. */
        ENFORCED,
        /** The heard-of sets of one good round, by {@code when}. There is one for each good round, in their order. */
        GOOD_ROUND,
        /** The state in which the good rounds start, by {@code from}. */
        START,
        /** A parameter, to the one value that the proof is for. */
        FIXED_PARAMETER,
        /** The groups, to those large enough for an assumption to be possible. */
        GROUP_SIZE,
        /** Who lies, to the first f processes, which here do not stand for any f. */
        FIRST_LIARS,
        /** A value type, to one whose order is total and consistent with {@code equals}. */
        VALUE_ORDER,
        /**
         * A constant that a constructor can set, to its value in the object that was verified.
         *
         * @since 0.7.0
         */
        CONSTANT,
        /**
         * What the claim is about, to the present outputs in place of the results, by {@code allowChangingOutputs}.
         *
         * @since 0.11.0
         */
        CHANGING_OUTPUTS;

        /** The name for programs, as in {@code good_round}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
