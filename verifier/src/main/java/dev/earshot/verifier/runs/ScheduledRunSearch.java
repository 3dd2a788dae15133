package dev.earshot.verifier.runs;

import static dev.earshot.verifier.runs.RunSearchEngine.Kind.BOUNDED;
import static dev.earshot.verifier.runs.RunSearchEngine.Kind.EXPLICIT;
import static dev.earshot.verifier.runs.RunSearchEngine.Kind.SAMPLING;
import static dev.earshot.verifier.runs.RunSearchFindings.Quality.ANY;
import static dev.earshot.verifier.runs.RunSearchFindings.Quality.MINIMAL;
import static dev.earshot.verifier.runs.RunSearchFindings.Quality.SMALLER;
import static dev.earshot.verifier.runs.RunSearchFindings.Quality.WITNESS;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * A row of the table of searches: when it runs, with which engine, and what it asks.
 *
 * @param queries asks the engine nothing if the search is needless
 */
record ScheduledRunSearch(
        Stage stage,
        RunSearchEngine.Kind engine,
        RunSearchFindings.Quality quality,
        BiConsumer<RunSearchQueries, RunSearchQueries.QueryRunner> queries) {
    /** The moments of a verification at which runs are searched. */
    enum Stage {
        /** Beside the first proofs. */
        FIRST,
        /** After that, unless all is proved by then. */
        UNCONFIRMED,
        /** A proof resists, and small groups have no counterexample to it. */
        RESISTING,
        /** Small groups have counterexamples to obligations, or a run has cancelled the first proofs. */
        SCREENED,
        /** Obligations are open after their proofs. */
        UNPROVED,
        /** The costly searches for the same. */
        LAST,
        /** For a reachability claim. */
        REACH,
        /** The costly searches for it, once all obligations are proved. */
        REACH_LAST,
        /** For a termination with a start. */
        START,
        /** For an assumption that the enforced condition does not imply. */
        ESCAPE
    }

    /** The rows of a stage run in this order, which is that of rising cost. */
    static final List<ScheduledRunSearch> TABLE = List.of(
            new ScheduledRunSearch(Stage.FIRST, EXPLICIT, MINIMAL, RunSearchQueries::firstPhases),
            new ScheduledRunSearch(Stage.UNCONFIRMED, SAMPLING, ANY, RunSearchQueries::briefSampleUnlessRefuted),
            new ScheduledRunSearch(Stage.RESISTING, SAMPLING, ANY, RunSearchQueries::thoroughSample),
            new ScheduledRunSearch(Stage.SCREENED, BOUNDED, MINIMAL, RunSearchQueries::suspectGroup),
            new ScheduledRunSearch(Stage.SCREENED, EXPLICIT, MINIMAL, RunSearchQueries::stalledTerminations),
            new ScheduledRunSearch(Stage.SCREENED, EXPLICIT, MINIMAL, RunSearchQueries::screenedClaims),
            new ScheduledRunSearch(Stage.UNPROVED, EXPLICIT, MINIMAL, RunSearchQueries::unprovedInvariants),
            new ScheduledRunSearch(Stage.UNPROVED, SAMPLING, ANY, RunSearchQueries::briefSampleIfInDoubt),
            new ScheduledRunSearch(Stage.LAST, EXPLICIT, MINIMAL, RunSearchQueries::postponed),
            new ScheduledRunSearch(Stage.LAST, BOUNDED, MINIMAL, RunSearchQueries::openClaims),
            new ScheduledRunSearch(Stage.LAST, BOUNDED, MINIMAL, RunSearchQueries::throwingCode),
            new ScheduledRunSearch(Stage.LAST, BOUNDED, ANY, RunSearchQueries::phaseAfterRefutedInvariant),
            new ScheduledRunSearch(Stage.LAST, SAMPLING, ANY, RunSearchQueries::goalsOfRefutedInvariants),
            new ScheduledRunSearch(Stage.LAST, SAMPLING, ANY, RunSearchQueries::thoroughSampleIfInDoubt),
            new ScheduledRunSearch(Stage.LAST, BOUNDED, ANY, RunSearchQueries::sizeOfSampledRun),
            new ScheduledRunSearch(Stage.LAST, BOUNDED, SMALLER, RunSearchQueries::smallerRuns),
            new ScheduledRunSearch(Stage.REACH, EXPLICIT, WITNESS, RunSearchQueries::reachInSmallestGroups),
            new ScheduledRunSearch(Stage.REACH, SAMPLING, WITNESS, RunSearchQueries::reachByBriefSample),
            new ScheduledRunSearch(Stage.REACH_LAST, SAMPLING, WITNESS, RunSearchQueries::reachByThoroughSample),
            new ScheduledRunSearch(
                    Stage.REACH_LAST, BOUNDED, WITNESS, (all, engine) -> all.solve(RunSearchQuery.Goal.REACH, engine)),
            new ScheduledRunSearch(Stage.REACH_LAST, EXPLICIT, WITNESS, RunSearchQueries::reachDeeply),
            new ScheduledRunSearch(
                    Stage.START, BOUNDED, WITNESS, (all, engine) -> all.solve(RunSearchQuery.Goal.START, engine)),
            new ScheduledRunSearch(
                    Stage.ESCAPE, BOUNDED, WITNESS, (all, engine) -> all.solve(RunSearchQuery.Goal.ESCAPE, engine)));
}
