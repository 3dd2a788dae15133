package dev.earshot.verifier.counterexample.runs;

import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.counterexample.SampledRuns.Stage;
import dev.earshot.verifier.counterexample.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;

/** The goals, bounds and budgets of the rows of {@link RunSearchPlanEntry#TABLE}. For one thread at a time. */
final class RunSearchQueries {
    /** The state budget of the first exploration, as a multiple of {@link Options#states}; these states need no clocks. */
    private static final long FIRST = 20;
    /** The state budget of an exploration once something has failed, as a multiple of {@link Options#states}. */
    private static final long DEEP = 100;
    /** Once a claim is refuted, a group gets no more states than this. */
    private static final long STATES_ONCE_REFUTED = 10_000;
    /** The solver then gets this fraction of its budget. */
    private static final int SHARE_ONCE_REFUTED = 8;
    /** After inference, which has used most of the time that an author waits, the last searches get this fraction. */
    private static final int SHARE_AFTER_INFERENCE = 4;

    private static final int LARGEST_EXPLORED = 5;
    /** A run against a termination is looked for in the group of its counterexample, and in the next up to this. */
    private static final int LARGEST_STALLING = 3;
    /** Where larger groups are the smallest that the constraints allow, the solver does not search their runs. */
    private static final int LARGEST_LEAST = 10;

    /** The engine of a row. Its runs are among the findings when it returns. */
    interface QueryRunner {
        Coverage search(RunSearchQuery query);
    }

    final BlockQueries blocks;

    private final RoundSystem system;
    private final Options options;
    private final int least;
    private final RunSearchFindings findings;
    private final OpenClaims doubts;

    private Set<String> subject = Set.of();
    private int largestFirst = LARGEST_EXPLORED;
    /** The first exploration is done with the groups up to this size. */
    private int doneFirst;
    /** The effort that has gone into searches for smaller runs. */
    private long shortening;

    /** Whether the deep explorations wait for inference, which mostly makes them needless. */
    private boolean isPostponed;

    private boolean expectsInference;
    private boolean isAfterInference;
    private boolean hasSearchedStalls;

    private Coverage explored = Coverage.NONE;
    private final Map<Stage, Coverage> sampled = new EnumMap<>(Stage.class);
    private final List<String> solverLimits = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    RunSearchQueries(RoundSystem system, Options options, int least, RunSearchFindings findings, OpenClaims doubts) {
        this.system = system;
        this.options = options;
        this.least = least;
        this.findings = findings;
        this.doubts = doubts;
        this.blocks = new BlockQueries(system, options, least, findings, doubts);
    }

    /** Sets the claims of the first exploration or of a search for a witness, and the largest group of the former. */
    void about(Set<String> claims, int largest) {
        subject = claims;
        largestFirst = Math.min(largest, LARGEST_EXPLORED);
    }

    /** Leaves sampling and the deep explorations to later stages, if the blocks are searched and no run breaks a claim. */
    void postpone() {
        expectsInference = true;
        isPostponed = affordsSampling() && !findings.isRefuted();
    }

    void afterInference() {
        isAfterInference = true;
    }

    /** The largest group that the budget let the first exploration enter. */
    int entered() {
        return Math.min(largestFirst, explored.cutAt().orElse(largestFirst));
    }

    /** What was searched in vain, and which searches their budget ended. */
    List<String> notes() {
        List<String> limits = new ArrayList<>();
        sampled.getOrDefault(lastSample(), Coverage.NONE)
                .limits()
                .forEach(how -> limits.add("for the open claims, " + how));
        limits.addAll(explored.limits());
        limits.addAll(solverLimits);
        return doubts.isInDoubt() && !findings.isRefuted() && !limits.isEmpty()
                ? List.of(String.join("; ", limits))
                : List.copyOf(notes);
    }

    /** Goes on with the groups that are not explored yet, unless the budget has ended a smaller one. */
    void firstPhases(QueryRunner engine) {
        if (explored.cutAt().isEmpty()) {
            explore(among(subject), groups(Math.max(least, doneFirst + 1), largestFirst), FIRST, engine);
        }
        doneFirst = Math.max(doneFirst, largestFirst);
    }

    void briefSampleUnlessRefuted(QueryRunner engine) {
        if (!findings.isRefuted()) {
            sample(Stage.BRIEF, engine);
        }
    }

    void briefSampleUnlessPostponed(QueryRunner engine) {
        if (!isPostponed) {
            briefSampleUnlessRefuted(engine);
        }
    }

    void stalledTerminations(QueryRunner engine) {
        if (findings.isRefuted() || hasSearchedStalls) {
            return;
        }
        hasSearchedStalls = true;
        for (GoodRoundChain chain : system.terminations()) {
            doubts.suspect(each -> each.claim().equals(chain.name()))
                    .ifPresent(n -> engine.search(new RunSearchQuery(
                            Goal.STALL,
                            Set.of(chain.name()),
                            groups(n, n < LARGEST_STALLING ? n + 1 : n),
                            Budget.of(FIRST * options.states()))));
        }
    }

    /** While the invariants stand, so does every claim that has no counterexample of its own. */
    void screenedClaims(QueryRunner engine) {
        isPostponed &= !findings.isRefuted();
        if (isPostponed) {
            return;
        }
        if (doubts.isShaken()) {
            settle(doubts.screened());
            exploreDeeply(doubts.open(any -> true), engine);
        } else {
            exploreDeeply(among(doubts.screened()), engine);
        }
    }

    /** If invariants lack only a proof, no small run breaks what rests on them. */
    void unprovedInvariants(QueryRunner engine) {
        Set<String> failing = doubts.failing(ProofObligation::isFoundation);
        if (isPostponed || failing.isEmpty() || doubts.isSettled()) {
            return;
        }
        Set<String> unproved = among(doubts.failing(any -> true));
        if (unproved.containsAll(failing)
                && GroupSizeLowerBound.ofAll(doubts.failed()).orElse(0) > options.largestRun()) {
            // the solver's integers were bounded, and those of runs are not
            exploreDeeply(unproved, engine);
            if (!findings.isRefuted()) {
                return;
            }
        }
        settle(failing);
        exploreDeeply(doubts.open(any -> true), engine);
    }

    /** Proving which claims are true all the same costs more than the few states that a wrong algorithm gets. */
    private void settle(Set<String> failing) {
        if (waitsForMending()) {
            doubts.leaveUnsettled();
        } else {
            doubts.settle(failing);
        }
    }

    /** Whether a run against a goal has taken the place of inference, so that the open claims are not examined. */
    private boolean waitsForMending() {
        return expectsInference && doubts.isGoalRefuted();
    }

    void postponed(QueryRunner engine) {
        if (isPostponed) {
            isPostponed = false;
            screenedClaims(engine);
            unprovedInvariants(engine);
        }
    }

    /** Lies make the solver slow, so with liars sampling does not wait for inference. */
    void briefSampleIfInDoubt(QueryRunner engine) {
        boolean hasLiars =
                system.rounds().stream().anyMatch(round -> round.arrival().isPresent());
        if (doubts.isInDoubt() && !waitsForMending() && (!isPostponed || (hasLiars && !findings.isRefuted()))) {
            sample(Stage.BRIEF, engine);
        }
    }

    void openClaims(QueryRunner engine) {
        if (waitsForMending()) {
            return;
        }
        Set<String> open = doubts.open(claim -> floor(claim).isPresent());
        system.claims().stream()
                .filter(claim -> open.contains(claim.name()))
                .flatMapToInt(claim -> floor(claim).stream())
                .min()
                .ifPresent(n -> solveFrom(n, Goal.BREAK, open, lastEffort(options.runningTogether()), engine));
    }

    void throwingCode(QueryRunner engine) {
        if (doubts.isOpen(Obligations.DEFINEDNESS)) {
            GroupSizeLowerBound.ofDefinedness(doubts.failed())
                    .ifPresent(n -> solveFrom(
                            n,
                            Goal.THROW,
                            Set.of(Obligations.DEFINEDNESS),
                            lastEffort(options.runningInAll()),
                            engine));
        }
    }

    void goalsAmongBlocks(QueryRunner engine) {
        if (refutesOnlyHelpers()) {
            blocks.goals(engine);
        }
    }

    void goalsAmongFew(QueryRunner engine) {
        if (refutesOnlyHelpers()) {
            blocks.goalsAmongFew(engine);
        }
    }

    /**
     * A run against an invariant may only show that it is too strong. One against a property shows a wrong algorithm, and
     * a property may be stated as an invariant of all rounds.
     */
    void goalsOfRefutedInvariants(QueryRunner engine) {
        if (!refutesOnlyHelpers()) {
            return;
        }
        Set<String> goals = doubts.open(claim -> !isHelper(claim)
                || (claim.isInvariant() && claim.at().size() == system.rounds().size()));
        Coverage coverage =
                engine.search(sampling(Goal.BREAK, goals, Stage.THOROUGH, doubts.named(RunSearchQueries::isHelper)));
        Set<String> standing = doubts.open(claim -> !isHelper(claim));
        if (!standing.isEmpty() && refutesOnlyHelpers()) {
            notes.add("for \"" + String.join("\", \"", standing) + "\", " + String.join("; ", coverage.limits())
                    + "; this is not a proof. If the refuting run is harmless, weaken the claim that it breaks;"
                    + " otherwise the algorithm is wrong");
        }
    }

    void thoroughSampleIfInDoubt(QueryRunner engine) {
        if (doubts.isInDoubt() && !options.quick() && !findings.isRefuted()) {
            sample(lastSample(), engine);
        }
    }

    private Stage lastSample() {
        return isAfterInference ? Stage.MODERATE : Stage.THOROUGH;
    }

    private long lastEffort(long units) {
        return isAfterInference ? units / SHARE_AFTER_INFERENCE : units;
    }

    void fourBlocks(QueryRunner engine) {
        if (isAfterInference) {
            blocks.fourBlocks(engine);
        } else {
            blocks.suspected(engine);
        }
    }

    /** For claims that the blocks cannot express: fewer rounds, and then fewer processes, within one budget. Properties come first, as their runs are read first. */
    void smallerRuns(QueryRunner engine) {
        List<GuidedClaim> claims = system.claims().stream()
                .filter(claim -> findings.isUnminimised(claim.name()))
                .sorted(Comparator.comparing(RunSearchQueries::isHelper))
                .toList();
        for (GuidedClaim claim : claims) {
            Schedule run = runAgainst(claim.name());
            shorten(claim, solved(run.n(), run.n()).rounds(0, run.rounds().size() - 1), engine);
            Schedule shortest = runAgainst(claim.name());
            shorten(
                    claim,
                    solved(floor(claim).orElse(least), shortest.n() - 1)
                            .rounds(0, shortest.rounds().size()),
                    engine);
        }
    }

    /** A long run is a large formula, so the explorer comes before the solver. */
    void reachInSmallestGroups(QueryRunner engine) {
        engine.search(new RunSearchQuery(
                Goal.REACH,
                subject,
                groups(least, Math.min(least + 2, LARGEST_EXPLORED)),
                Budget.of(options.states())));
    }

    void reachByBriefSample(QueryRunner engine) {
        if (affordsSampling()) {
            engine.search(sampling(Goal.REACH, subject, Stage.BRIEF, Set.of()));
        }
    }

    void reachByThoroughSample(QueryRunner engine) {
        if (affordsSampling()) {
            engine.search(sampling(Goal.REACH, subject, Stage.THOROUGH, Set.of()));
        }
    }

    void reachDeeply(QueryRunner engine) {
        engine.search(new RunSearchQuery(
                Goal.REACH, subject, groups(least, LARGEST_EXPLORED), Budget.of(DEEP * options.states())));
    }

    /** A smallest witness. */
    void solve(Goal goal, QueryRunner engine) {
        engine.search(
                new RunSearchQuery(goal, subject, solved(least, Integer.MAX_VALUE), effort(options.runningInAll())));
    }

    /** In the largest group of the first exploration, sampling and the solver do better. */
    private void exploreDeeply(Set<String> claims, QueryRunner engine) {
        if (isAfterInference && blocks.hasSearchedSmallGroup()) {
            return;
        }
        explore(claims, groups(least, Math.min(LARGEST_EXPLORED, Math.max(least, LARGEST_EXPLORED - 1))), DEEP, engine);
    }

    private void explore(Set<String> claims, Bounds groups, long multiple, QueryRunner engine) {
        long states = multiple * options.states();
        explored = engine.search(new RunSearchQuery(
                Goal.BREAK, claims, groups, new Budget(states, Math.min(states, STATES_ONCE_REFUTED))));
    }

    private void sample(Stage stage, QueryRunner engine) {
        if (affordsSampling() && !sampled.containsKey(stage)) {
            Set<String> claims = doubts.open(any -> true);
            system.terminations().forEach(chain -> claims.add(chain.name()));
            claims.add(Obligations.DEFINEDNESS);
            claims.removeIf(claim -> !doubts.isOpen(claim));
            if (doubts.mayClaimThrow() && !findings.isRefuted()) {
                claims.addAll(doubts.named(claim -> claim.kind() != StatedClaim.Kind.REACHABLE));
            }
            sampled.put(stage, engine.search(sampling(Goal.BREAK, claims, stage, Set.of())));
        }
    }

    private void solveFrom(int n, Goal goal, Set<String> claims, long budget, QueryRunner engine) {
        solverLimits.addAll(
                engine.search(new RunSearchQuery(goal, claims, solved(n, Integer.MAX_VALUE), effort(budget)))
                        .limits());
    }

    private void shorten(GuidedClaim claim, Bounds bounds, QueryRunner engine) {
        Budget left = Budget.of(options.runningTogether() - shortening);
        shortening += engine.search(new RunSearchQuery(Goal.BREAK, Set.of(claim.name()), bounds, left))
                .effort();
    }

    private RunSearchQuery sampling(Goal goal, Set<String> claims, Stage stage, Set<String> minor) {
        return new RunSearchQuery(
                goal,
                claims,
                Bounds.NONE,
                Budget.of(stage.effort()),
                new RunSearchQuery.Hints(doubts.suspect(any -> true), minor));
    }

    private Bounds groups(int fewest, int most) {
        return new Bounds(fewest, most, 0, options.phases() * system.rounds().size());
    }

    /** Those of the groups that the solver searches. */
    private Bounds solved(int fewest, int most) {
        int largest = Math.max(options.largestRun(), Math.min(least, LARGEST_LEAST));
        return groups(Math.max(fewest, least), Math.min(most, largest));
    }

    private static Budget effort(long units) {
        return new Budget(units, units / SHARE_ONCE_REFUTED);
    }

    /** Sampling has a fixed cost, which is out of proportion to less than the usual budget. */
    private boolean affordsSampling() {
        return options.states() >= Options.usual().states();
    }

    private boolean refutesOnlyHelpers() {
        return doubts.isInDoubt()
                && !options.quick()
                && affordsSampling()
                && findings.isRefuted()
                && doubts.named(RunSearchQueries::isHelper)
                        .containsAll(findings.broken().keySet());
    }

    private Set<String> among(Set<String> names) {
        return doubts.open(claim -> names.contains(claim.name()));
    }

    private OptionalInt floor(GuidedClaim claim) {
        return GroupSizeLowerBound.of(claim, doubts.failed());
    }

    private Schedule runAgainst(String claim) {
        return Objects.requireNonNull(findings.broken().get(claim)).schedule();
    }

    static boolean isHelper(GuidedClaim claim) {
        return claim.isInvariant() || claim.isLemma();
    }
}
