package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** A method of searching runs. Every run that it reports was executed on the real code. */
interface RunSearchEngine {

    /**
     * How far a search came.
     *
     * @param effort the solver's effort
     * @param cutAt the smallest group in which the budget ended an exhaustive search
     * @param limits clauses for a report that say where it stopped
     */
    record Coverage(long effort, OptionalInt cutAt, List<String> limits) {
        /** Nothing to report. */
        static final Coverage NONE = new Coverage(0, OptionalInt.empty(), List.of());

        /** The engine cannot express a claim of the query, so not even the smallest group is covered. */
        static final Coverage INEXPRESSIBLE = new Coverage(0, OptionalInt.of(1), List.of());

        /** Why a search that has come so far has no run. */
        private Attempt.Result inVain() {
            if (equals(INEXPRESSIBLE)) {
                return Attempt.Result.STUCK;
            }
            return cutAt.isPresent() ? Attempt.Result.EXHAUSTED : Attempt.Result.NONE;
        }
    }

    /**
     * Searches runs for the query's goal, within its bounds and budget.
     *
     * @param found is given each run as soon as it is found, with the name of its claim
     * @throws IllegalArgumentException if this method cannot express the goal
     */
    Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found);

    /** Searches, and traces the search with the claims for which it has found runs, or else with all of the query. */
    default Coverage traced(AttemptTrace attempts, String name, RunSearchQuery query, BiConsumer<String, Trace> found) {
        Set<String> hit = new TreeSet<>();
        Coverage coverage = search(query, found.andThen((claim, run) -> hit.add(claim)));
        attempts.add(
                Attempt.Kind.SEARCH,
                name,
                String.join("; ", hit.isEmpty() ? new TreeSet<>(query.claims()) : hit),
                hit.isEmpty() ? coverage.inVain() : Attempt.Result.FOUND,
                coverage.effort());
        return coverage;
    }
}
