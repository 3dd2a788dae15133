package dev.earshot.verifier.pipeline.runs;

import java.util.OptionalInt;
import java.util.Set;

/**
 * What an {@link RunSearchEngine} is asked.
 *
 * @param claims the names of the claims, terminations or assumptions that the goal is about
 */
record RunSearchQuery(Goal goal, Set<String> claims, Bounds bounds, Budget budget, Hints hints) {
    /** What a run is to do. */
    enum Goal {
        /** Break a claim. */
        BREAK,
        /** Have the good rounds of a termination, and miss its goal. */
        STALL,
        /** End in an operation that throws. */
        THROW,
        /** Satisfy a reachability claim. */
        REACH,
        /** End where the good rounds of a termination start. */
        START,
        /** Satisfy the enforced condition, and violate an assumption. */
        ESCAPE
    }

    /**
     * Inclusive bounds on runs.
     *
     * @param fewest processes
     * @param shortest the number of rounds below which no run need be searched
     */
    record Bounds(int fewest, int most, int shortest, int longest) {
        /** Leaves the sizes to the engine. */
        static final Bounds NONE = new Bounds(1, Integer.MAX_VALUE, 0, Integer.MAX_VALUE);

        /** Those of these runs that have so many rounds. */
        Bounds rounds(int from, int to) {
            return new Bounds(fewest, most, Math.max(from, shortest), Math.min(to, longest));
        }
    }

    /**
     * Effort in the engine's unit: states of each group, the solver's resource units, or sampled work.
     *
     * @param onceRefuted applies as soon as any claim is refuted, since the report then has its cause
     */
    record Budget(long effort, long onceRefuted) {
        static Budget of(long effort) {
            return new Budget(effort, effort);
        }

        long given(RunSearchFindings findings) {
            return findings.isRefuted() ? onceRefuted : effort;
        }
    }

    /**
     * Where effort is best spent; an exhaustive search needs none.
     *
     * @param suspect the fewest processes in a counterexample to induction
     * @param minor the claims whose runs do not shorten the search for the others
     */
    record Hints(OptionalInt suspect, Set<String> minor) {}

    RunSearchQuery(Goal goal, Set<String> claims, Bounds bounds, Budget budget) {
        this(goal, claims, bounds, budget, new Hints(OptionalInt.empty(), Set.of()));
    }

    /** The name, where the goal is about one claim. */
    String claim() {
        return claims.iterator().next();
    }
}
