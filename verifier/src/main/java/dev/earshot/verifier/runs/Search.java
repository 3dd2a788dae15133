package dev.earshot.verifier.runs;

import static dev.earshot.verifier.runs.Engine.Kind.BOUNDED;
import static dev.earshot.verifier.runs.Engine.Kind.EXPLICIT;
import static dev.earshot.verifier.runs.Engine.Kind.SAMPLING;
import static dev.earshot.verifier.runs.Findings.Quality.ANY;
import static dev.earshot.verifier.runs.Findings.Quality.MINIMAL;
import static dev.earshot.verifier.runs.Findings.Quality.SMALLER;
import static dev.earshot.verifier.runs.Findings.Quality.WITNESS;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * A row of the table of searches: when it runs, with which engine, and what it asks.
 *
 * @param queries asks the engine nothing if the search is needless
 */
record Search(Stage stage, Engine.Kind engine, Findings.Quality quality, BiConsumer<Queries, Queries.Asked> queries) {
    /** The moments of a verification at which runs are searched. */
    enum Stage {
        /** Beside the first proofs. */
        FIRST,
        /** After that, unless all is proved by then. */
        UNCONFIRMED,
        /** A proof resists, and small groups have no counterexample to it. */
        RESISTING,
        /** Small groups have counterexamples to obligations, and no proof was tried. */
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
    static final List<Search> TABLE = List.of(
            new Search(Stage.FIRST, EXPLICIT, MINIMAL, Queries::firstPhases),
            new Search(Stage.UNCONFIRMED, SAMPLING, ANY, Queries::briefSampleUnlessRefuted),
            new Search(Stage.RESISTING, SAMPLING, ANY, Queries::thoroughSample),
            new Search(Stage.SCREENED, BOUNDED, MINIMAL, Queries::suspectGroup),
            new Search(Stage.SCREENED, EXPLICIT, MINIMAL, Queries::stalledTerminations),
            new Search(Stage.SCREENED, EXPLICIT, MINIMAL, Queries::screenedClaims),
            new Search(Stage.UNPROVED, EXPLICIT, MINIMAL, Queries::unprovedInvariants),
            new Search(Stage.UNPROVED, SAMPLING, ANY, Queries::briefSampleIfInDoubt),
            new Search(Stage.LAST, EXPLICIT, MINIMAL, Queries::postponed),
            new Search(Stage.LAST, BOUNDED, MINIMAL, Queries::openClaims),
            new Search(Stage.LAST, BOUNDED, MINIMAL, Queries::throwingCode),
            new Search(Stage.LAST, BOUNDED, ANY, Queries::phaseAfterRefutedInvariant),
            new Search(Stage.LAST, SAMPLING, ANY, Queries::goalsOfRefutedInvariants),
            new Search(Stage.LAST, SAMPLING, ANY, Queries::thoroughSampleIfInDoubt),
            new Search(Stage.LAST, BOUNDED, ANY, Queries::sizeOfSampledRun),
            new Search(Stage.LAST, BOUNDED, SMALLER, Queries::smallerRuns),
            new Search(Stage.REACH, EXPLICIT, WITNESS, Queries::reachInSmallestGroups),
            new Search(Stage.REACH, SAMPLING, WITNESS, Queries::reachByBriefSample),
            new Search(Stage.REACH_LAST, SAMPLING, WITNESS, Queries::reachByThoroughSample),
            new Search(Stage.REACH_LAST, BOUNDED, WITNESS, (all, engine) -> all.solve(Query.Goal.REACH, engine)),
            new Search(Stage.REACH_LAST, EXPLICIT, WITNESS, Queries::reachDeeply),
            new Search(Stage.START, BOUNDED, WITNESS, (all, engine) -> all.solve(Query.Goal.START, engine)),
            new Search(Stage.ESCAPE, BOUNDED, WITNESS, (all, engine) -> all.solve(Query.Goal.ESCAPE, engine)));
}
