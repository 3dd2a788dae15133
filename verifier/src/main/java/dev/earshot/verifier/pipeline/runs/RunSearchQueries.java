package dev.earshot.verifier.pipeline.runs;

import static dev.earshot.verifier.pipeline.runs.RunSearchLimits.LARGEST_EXPLORED;

import dev.earshot.verifier.explore.termination.SmallGroups;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.pipeline.runs.RunSearchFindings.Quality;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.refute.SampledRuns.Stage;
import dev.earshot.verifier.refute.blocks.BlockBounds.Restriction;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The claims, bounds and budget of each {@link RunSearch}. None is made twice for a claim. For one thread at a time. */
final class RunSearchQueries {
    /** After inference, which has used most of the time that an author waits, the last searches get this fraction. */
    private static final int SHARE_AFTER_INFERENCE = 4;

    /** The smallest group with a quorum and a process outside it. */
    private static final int FEWEST = 3;

    private final RunSearchEngines<?> engines;
    private final RunSearchLimits limits;
    private final RoundSystem system;
    private final OpenClaims claims;
    private final boolean infers;
    private final Map<RunSearch, Set<String>> asked = new EnumMap<>(RunSearch.class);
    private final Map<RunSearch, Coverage> covered = new EnumMap<>(RunSearch.class);
    private boolean isAfterInference;

    /** @param infers whether the verification infers invariants, and so examines no open claim beside a refuted goal */
    RunSearchQueries(RunSearchEngines<?> engines, RunSearchLimits limits, OpenClaims claims, boolean infers) {
        this.engines = engines;
        this.limits = limits;
        this.system = limits.system();
        this.claims = claims;
        this.infers = infers;
    }

    void afterInference() {
        isAfterInference = true;
    }

    /** How far the search has come, if it was made. */
    Optional<Coverage> coverage(RunSearch search) {
        return Optional.ofNullable(covered.get(search));
    }

    /** Makes the search, unless what is known makes it needless. */
    void make(RunSearch search) {
        if (!claims.isInDoubt() || !isWanted(search)) {
            return;
        }
        int fewest = Math.max(FEWEST, limits.least());
        // each further claim makes a run harder to find, so the harder searches leave out the invariants
        switch (search) {
            case STALLED_TERMINATIONS -> system.terminations().forEach(chain -> stall(chain.name()));
            case DISJOINT_QUORUMS ->
                ask(
                        search,
                        engines.disjointQuorums,
                        new RunSearchQuery(Goal.BREAK, properties(), Bounds.NONE, Budget.of(0)));
            case THREE_BLOCKS -> amongBlocks(search, withDefinedness(wanted()), 3, Restriction.NONE, limits.share(4));
            case FOUR_PHASES -> amongFew(search, wanted(), fewest, 4, limits.share(6));
            case BESIDE_COORDINATOR ->
                amongBlocks(search, properties(), 4, Restriction.ONE_COORDINATOR, limits.share(4));
            case BRIEF_SAMPLE -> sample(search, everything(), Stage.BRIEF, Set.of());
            case BRIEF_OUTAGES -> sampleOutages(search, engines.briefOutages);
            case DEEP_EXPLORATION -> exploreDeeply();
            case LARGER_GROUP ->
                amongFew(search, claims.goals(), Math.max(fewest + 1, LARGEST_EXPLORED), 4, limits.share(6));
            case SIX_PHASES -> amongFew(search, claims.goals(), fewest, 6, limits.share(2));
            case FOUR_BLOCKS ->
                amongBlocks(search, withDefinedness(wanted()), 4, Restriction.NONE, limits.share(lastShare()));
            case LATE_STALLS -> system.terminations().forEach(chain -> stallLate(chain.name()));
            case BOUNDED -> solveOpenClaims();
            case THROWING_CODE ->
                claims.fewestThatThrow()
                        .ifPresent(n -> solve(
                                search,
                                Goal.THROW,
                                Set.of(Obligations.DEFINEDNESS),
                                n,
                                limits.options().runningInAll()));
            case THOROUGH_SAMPLE -> sampleThoroughly();
            case OUTAGES -> sampleOutages(search, engines.outages);
        }
    }

    /** Once the algorithm is known to be wrong, only searches with small budgets go on for the other claims. */
    private boolean isWanted(RunSearch search) {
        boolean isRefuted = engines.findings.isRefuted();
        boolean seeksFault = limits.affordsLargeGroups() && !claims.isAlgorithmWrong();
        boolean examinesAll = !(infers && claims.isGoalRefuted());
        return switch (search) {
            case STALLED_TERMINATIONS -> !isRefuted;
            case DISJOINT_QUORUMS, THREE_BLOCKS, FOUR_PHASES, LARGER_GROUP, THOROUGH_SAMPLE, OUTAGES -> seeksFault;
            case BESIDE_COORDINATOR -> seeksFault && hasCoordinators();
            case BRIEF_OUTAGES, SIX_PHASES, FOUR_BLOCKS, LATE_STALLS -> seeksFault && !isRefuted;
            case BRIEF_SAMPLE -> examinesAll && limits.affordsSampling();
            case DEEP_EXPLORATION ->
                isRefuted || coverage(RunSearch.FOUR_PHASES).stream().allMatch(Coverage.INEXPRESSIBLE::equals);
            case BOUNDED -> examinesAll;
            case THROWING_CODE -> true;
        };
    }

    private boolean hasCoordinators() {
        return system.rounds().stream()
                .flatMap(round -> Rewriting.functions(round.formula()).stream())
                .anyMatch(function -> function.role() == Role.COORDINATOR);
    }

    /** Beside a false invariant, the question is whether the algorithm is wrong. */
    private Set<String> wanted() {
        return engines.findings.isRefuted() ? claims.goals() : claims.open(any -> true);
    }

    private Set<String> properties() {
        return claims.open(claim -> claim.kind() == GuidedClaim.Kind.PROPERTY);
    }

    private Set<String> everything() {
        Set<String> all = claims.open(any -> true);
        system.terminations().forEach(chain -> all.add(chain.name()));
        return withDefinedness(all);
    }

    private static Set<String> withDefinedness(Set<String> names) {
        Set<String> all = new LinkedHashSet<>(names);
        all.add(Obligations.DEFINEDNESS);
        return all;
    }

    private int lastShare() {
        return isAfterInference ? SHARE_AFTER_INFERENCE : 1;
    }

    private void stall(String termination) {
        claims.suspect(each -> each.claim().equals(termination)).ifPresent(n -> {
            Bounds groups = limits.groups(n, n < FEWEST ? n + 1 : n);
            Budget states = Budget.of(limits.firstStates().effort());
            ask(
                    RunSearch.STALLED_TERMINATIONS,
                    engines.explicit,
                    new RunSearchQuery(Goal.STALL, Set.of(termination), groups, states));
        });
    }

    private void stallLate(String termination) {
        if (claims.hasFailed(termination)) {
            Bounds groups = new Bounds(limits.least(), SmallGroups.LARGEST, 0, Integer.MAX_VALUE);
            Budget states = Budget.of(limits.options().states());
            ask(
                    RunSearch.LATE_STALLS,
                    engines.lateStalls,
                    new RunSearchQuery(Goal.STALL, Set.of(termination), groups, states));
        }
    }

    private void amongBlocks(RunSearch search, Set<String> names, int blocks, Restriction restriction, Budget budget) {
        Bounds bounds = limits.phases(2, RunSearchLimits.LARGEST);
        ask(search, engines.blocks(blocks, restriction), new RunSearchQuery(Goal.BREAK, names, bounds, budget));
    }

    private void amongFew(RunSearch search, Set<String> names, int n, int phases, Budget budget) {
        if (n <= LARGEST_EXPLORED) {
            RunSearchQuery query = new RunSearchQuery(Goal.BREAK, names, limits.phases(phases, n), budget);
            ask(search, engines.blocks(n, Restriction.SINGLE_PROCESSES), query);
        }
    }

    /** In the largest group of the first exploration, sampling and the solver do better. */
    private void exploreDeeply() {
        Bounds groups = limits.groups(1, limits.least() < LARGEST_EXPLORED ? LARGEST_EXPLORED - 1 : LARGEST_EXPLORED);
        Set<String> names = claims.open(claims::restsOnFailure);
        ask(
                RunSearch.DEEP_EXPLORATION,
                engines.explicit,
                new RunSearchQuery(Goal.BREAK, names, groups, limits.deepStates()));
    }

    private void solveOpenClaims() {
        Set<String> open = claims.open(claim -> claims.fewestAgainst(claim).isPresent());
        system.claims().stream()
                .filter(claim -> open.contains(claim.name()))
                .flatMapToInt(claim -> claims.fewestAgainst(claim).stream())
                .min()
                .ifPresent(n -> solve(
                        RunSearch.BOUNDED, Goal.BREAK, open, n, limits.options().runningTogether()));
    }

    private void solve(RunSearch search, Goal goal, Set<String> names, int fewest, long units) {
        Budget budget = RunSearchLimits.effort(units / lastShare());
        ask(search, engines.bounded, new RunSearchQuery(goal, names, limits.solved(fewest, Integer.MAX_VALUE), budget));
    }

    private void sampleThoroughly() {
        if (engines.findings.isRefuted()) {
            // a goal may be stated as an invariant of all rounds
            Set<String> goals = claims.open(claim -> OpenClaims.isGoal(claim)
                    || (claim.isInvariant()
                            && claim.at().size() == system.rounds().size()));
            sample(RunSearch.THOROUGH_SAMPLE, goals, Stage.THOROUGH, claims.named(claim -> !OpenClaims.isGoal(claim)));
        } else {
            sample(
                    RunSearch.THOROUGH_SAMPLE,
                    everything(),
                    isAfterInference ? Stage.MODERATE : Stage.THOROUGH,
                    Set.of());
        }
    }

    private void sampleOutages(RunSearch search, RunSearchEngine engine) {
        Set<String> names = engines.findings.isRefuted() ? claims.goals() : everything();
        ask(search, engine, new RunSearchQuery(Goal.BREAK, names, Bounds.NONE, Budget.of(0)));
    }

    private void sample(RunSearch search, Set<String> names, Stage stage, Set<String> minor) {
        RunSearchQuery.Hints hints = new RunSearchQuery.Hints(claims.suspect(any -> true), minor);
        ask(
                search,
                engines.sampling,
                new RunSearchQuery(Goal.BREAK, names, Bounds.NONE, Budget.of(stage.effort()), hints));
    }

    /** Puts the query for those of its claims that are open, and that this search has not had. */
    private void ask(RunSearch search, RunSearchEngine engine, RunSearchQuery query) {
        Set<String> earlier = asked.computeIfAbsent(search, any -> new HashSet<>());
        Set<String> names = new LinkedHashSet<>(query.claims());
        names.removeIf(name -> !claims.isOpen(name) || earlier.contains(name));
        if (earlier.addAll(names)) {
            RunSearchQuery rest =
                    new RunSearchQuery(query.goal(), names, query.bounds(), query.budget(), query.hints());
            Quality quality = engine.equals(engines.sampling) ? Quality.ANY : Quality.MINIMAL;
            covered.put(search, engines.search("runs/" + Attempt.word(search), engine, rest, quality));
        }
    }
}
