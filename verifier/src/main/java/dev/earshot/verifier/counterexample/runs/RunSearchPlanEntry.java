package dev.earshot.verifier.counterexample.runs;

import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.BOUNDED;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.COORDINATOR_AND_THREE_BLOCKS;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.EXPLICIT;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.FOUR_BLOCKS;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.SAMPLING;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.SINGLE_PROCESSES;
import static dev.earshot.verifier.counterexample.runs.RunSearchEngine.Kind.THREE_BLOCKS;
import static dev.earshot.verifier.counterexample.runs.RunSearchFindings.Quality.ANY;
import static dev.earshot.verifier.counterexample.runs.RunSearchFindings.Quality.MINIMAL;
import static dev.earshot.verifier.counterexample.runs.RunSearchFindings.Quality.SMALLER;
import static dev.earshot.verifier.counterexample.runs.RunSearchFindings.Quality.SMALLEST;
import static dev.earshot.verifier.counterexample.runs.RunSearchFindings.Quality.WITNESS;

import dev.earshot.verifier.attempts.Attempt;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A row of the table of searches: when it runs, with which engine, and what it asks.
 *
 * @param question tells it from the other rows of its stage and engine
 * @param queries asks the engine nothing if the search is needless
 */
record RunSearchPlanEntry(
        Stage stage,
        RunSearchEngine.Kind engine,
        String question,
        RunSearchFindings.Quality quality,
        BiConsumer<RunSearchQueries, RunSearchQueries.QueryRunner> queries) {
    /** The moments of a verification at which runs are searched. */
    enum Stage {
        /** Before the first proofs in the smallest groups, and beside them in the others. */
        FIRST,
        /** A proof resists, and small groups have no counterexample to it. */
        RESISTING,
        /** The first counterexample to induction calls for inference. The other obligations are not screened yet. */
        NOT_INDUCTIVE,
        /** Small groups have counterexamples to obligations, or a run has cancelled the first proofs. */
        SCREENED,
        /** Obligations are open after their proofs. */
        UNPROVED,
        /** Inference has met a step that holds in small groups, and fails in a larger one. */
        FALSE_LEMMA,
        /** Inference has used a part of its budget, and goes on. */
        LONG_INFERENCE,
        /** Sampling may have found a run, which is to be shown. */
        SAMPLED,
        /** The costly searches for the open obligations. */
        LAST,
        /** After those, for the sampled runs that the search among blocks has left as they are. */
        UNMINIMISED,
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
    static final List<RunSearchPlanEntry> TABLE = List.of(
            new RunSearchPlanEntry(Stage.FIRST, EXPLICIT, "first-phases", MINIMAL, RunSearchQueries::firstPhases),
            new RunSearchPlanEntry(Stage.RESISTING, THREE_BLOCKS, "first", MINIMAL, among(BlockQueries::first)),
            new RunSearchPlanEntry(
                    Stage.RESISTING,
                    SAMPLING,
                    "brief-sample-unless-refuted",
                    ANY,
                    RunSearchQueries::briefSampleUnlessRefuted),
            new RunSearchPlanEntry(
                    Stage.NOT_INDUCTIVE,
                    EXPLICIT,
                    "stalled-terminations",
                    MINIMAL,
                    RunSearchQueries::stalledTerminations),
            new RunSearchPlanEntry(Stage.NOT_INDUCTIVE, THREE_BLOCKS, "first", MINIMAL, among(BlockQueries::first)),
            new RunSearchPlanEntry(
                    Stage.NOT_INDUCTIVE, SINGLE_PROCESSES, "four-phases", MINIMAL, among(BlockQueries::fourPhases)),
            new RunSearchPlanEntry(
                    Stage.NOT_INDUCTIVE,
                    COORDINATOR_AND_THREE_BLOCKS,
                    "beside-coordinator-without-liars",
                    MINIMAL,
                    among(BlockQueries::besideCoordinatorWithoutLiars)),
            new RunSearchPlanEntry(
                    Stage.SCREENED,
                    SAMPLING,
                    "brief-sample-unless-postponed",
                    ANY,
                    RunSearchQueries::briefSampleUnlessPostponed),
            new RunSearchPlanEntry(
                    Stage.SCREENED, EXPLICIT, "stalled-terminations", MINIMAL, RunSearchQueries::stalledTerminations),
            new RunSearchPlanEntry(
                    Stage.SCREENED, EXPLICIT, "screened-claims", MINIMAL, RunSearchQueries::screenedClaims),
            new RunSearchPlanEntry(
                    Stage.SCREENED, THREE_BLOCKS, "first-if-screened", MINIMAL, among(BlockQueries::firstIfScreened)),
            new RunSearchPlanEntry(
                    Stage.SCREENED,
                    SINGLE_PROCESSES,
                    "four-phases-if-screened",
                    MINIMAL,
                    among(BlockQueries::fourPhasesIfScreened)),
            new RunSearchPlanEntry(
                    Stage.UNPROVED, EXPLICIT, "unproved-invariants", MINIMAL, RunSearchQueries::unprovedInvariants),
            new RunSearchPlanEntry(
                    Stage.UNPROVED, SAMPLING, "brief-sample-if-in-doubt", ANY, RunSearchQueries::briefSampleIfInDoubt),
            new RunSearchPlanEntry(
                    Stage.UNPROVED,
                    COORDINATOR_AND_THREE_BLOCKS,
                    "beside-coordinator",
                    MINIMAL,
                    among(BlockQueries::besideCoordinator)),
            new RunSearchPlanEntry(Stage.UNPROVED, FOUR_BLOCKS, "set-apart", MINIMAL, among(BlockQueries::setApart)),
            new RunSearchPlanEntry(
                    Stage.FALSE_LEMMA, FOUR_BLOCKS, "suspected", MINIMAL, among(BlockQueries::suspected)),
            new RunSearchPlanEntry(
                    Stage.LONG_INFERENCE,
                    SINGLE_PROCESSES,
                    "long-runs-of-few",
                    MINIMAL,
                    among(BlockQueries::longRunsOfFew)),
            new RunSearchPlanEntry(
                    Stage.LONG_INFERENCE,
                    SAMPLING,
                    "brief-sample-unless-refuted",
                    ANY,
                    RunSearchQueries::briefSampleUnlessRefuted),
            new RunSearchPlanEntry(
                    Stage.SAMPLED, SINGLE_PROCESSES, "smaller-runs", SMALLER, among(BlockQueries::smallerRuns)),
            new RunSearchPlanEntry(
                    Stage.SAMPLED, SINGLE_PROCESSES, "other-goals", MINIMAL, among(BlockQueries::otherGoals)),
            new RunSearchPlanEntry(
                    Stage.SAMPLED, THREE_BLOCKS, "smaller-groups", SMALLEST, among(BlockQueries::smallerGroups)),
            new RunSearchPlanEntry(
                    Stage.LAST, SINGLE_PROCESSES, "long-runs-of-few", MINIMAL, among(BlockQueries::longRunsOfFew)),
            new RunSearchPlanEntry(
                    Stage.LAST,
                    SAMPLING,
                    "brief-sample-unless-refuted",
                    ANY,
                    RunSearchQueries::briefSampleUnlessRefuted),
            new RunSearchPlanEntry(Stage.LAST, EXPLICIT, "postponed", MINIMAL, RunSearchQueries::postponed),
            new RunSearchPlanEntry(Stage.LAST, BOUNDED, "open-claims", MINIMAL, RunSearchQueries::openClaims),
            new RunSearchPlanEntry(Stage.LAST, BOUNDED, "throwing-code", MINIMAL, RunSearchQueries::throwingCode),
            new RunSearchPlanEntry(
                    Stage.LAST, THREE_BLOCKS, "goals-among-blocks", MINIMAL, RunSearchQueries::goalsAmongBlocks),
            new RunSearchPlanEntry(
                    Stage.LAST, SINGLE_PROCESSES, "goals-among-few", MINIMAL, RunSearchQueries::goalsAmongFew),
            new RunSearchPlanEntry(
                    Stage.LAST,
                    SAMPLING,
                    "goals-of-refuted-invariants",
                    ANY,
                    RunSearchQueries::goalsOfRefutedInvariants),
            new RunSearchPlanEntry(
                    Stage.LAST,
                    SAMPLING,
                    "thorough-sample-if-in-doubt",
                    ANY,
                    RunSearchQueries::thoroughSampleIfInDoubt),
            new RunSearchPlanEntry(Stage.LAST, FOUR_BLOCKS, "four-blocks", MINIMAL, RunSearchQueries::fourBlocks),
            new RunSearchPlanEntry(Stage.UNMINIMISED, BOUNDED, "smaller-runs", SMALLER, RunSearchQueries::smallerRuns),
            new RunSearchPlanEntry(
                    Stage.REACH,
                    EXPLICIT,
                    "reach-in-smallest-groups",
                    WITNESS,
                    RunSearchQueries::reachInSmallestGroups),
            new RunSearchPlanEntry(
                    Stage.REACH, SAMPLING, "reach-by-brief-sample", WITNESS, RunSearchQueries::reachByBriefSample),
            new RunSearchPlanEntry(
                    Stage.REACH_LAST,
                    SAMPLING,
                    "reach-by-thorough-sample",
                    WITNESS,
                    RunSearchQueries::reachByThoroughSample),
            new RunSearchPlanEntry(
                    Stage.REACH_LAST,
                    BOUNDED,
                    "solve",
                    WITNESS,
                    (all, engine) -> all.solve(RunSearchQuery.Goal.REACH, engine)),
            new RunSearchPlanEntry(Stage.REACH_LAST, EXPLICIT, "reach-deeply", WITNESS, RunSearchQueries::reachDeeply),
            new RunSearchPlanEntry(
                    Stage.START,
                    BOUNDED,
                    "solve",
                    WITNESS,
                    (all, engine) -> all.solve(RunSearchQuery.Goal.START, engine)),
            new RunSearchPlanEntry(
                    Stage.ESCAPE,
                    BOUNDED,
                    "solve",
                    WITNESS,
                    (all, engine) -> all.solve(RunSearchQuery.Goal.ESCAPE, engine)));

    /** The name under which it is traced, as in {@code first/explicit/first-phases}. It stays when the table changes. */
    String name() {
        return Attempt.word(stage) + "/" + Attempt.word(engine) + "/" + question;
    }

    private static BiConsumer<RunSearchQueries, RunSearchQueries.QueryRunner> among(
            BiConsumer<BlockQueries, RunSearchQueries.QueryRunner> question) {
        return (all, engine) -> question.accept(all.blocks, engine);
    }
}
