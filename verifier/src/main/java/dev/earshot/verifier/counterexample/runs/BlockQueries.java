package dev.earshot.verifier.counterexample.runs;

import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.counterexample.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.counterexample.runs.RunSearchQueries.QueryRunner;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.counterexample.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/** What the rows of {@link RunSearchPlanEntry#TABLE} ask of the search among blocks. For one thread at a time. */
final class BlockQueries {
    /** The most processes in a run. A schedule grows with the square of that number. */
    private static final int LARGEST = 100;

    /** The smallest group with a quorum and a process outside it. */
    private static final int FEWEST_SINGLE = 3;

    /** The most single processes in a search for long runs. */
    private static final int MOST_SINGLE = 5;

    /** A search for a smaller run gets this fraction of the effort for one search for a run. */
    private static final int SHARE_OF_SMALLER = 8;

    /** Each is asked at most once. */
    private enum Question {
        /** Two phases: one decides a value, and the next overrules it. */
        FIRST(2, 4),
        /** The same beside one coordinator for all phases. It is asked of most correct algorithms, so only of properties. */
        BESIDE_COORDINATOR(2, 4),
        /** The first with one more block, for liars or for coordinators that take turns. */
        SET_APART(2, 4),
        /** The same once there is a reason to expect a run. */
        SUSPECTED(2, 1),
        /** Among the fewest single processes: two leaders get half way, and two more disagree. */
        FOUR_PHASES(4, 6),
        /** The same among five, where a quorum can hold three different states. */
        LARGER_GROUP(4, 6),
        /** Among the fewest again, with time for logs to grow apart. */
        SIX_PHASES(6, 2);

        final int phases;
        /** It gets this fraction of the effort for one search for a run. */
        final int share;

        Question(int phases, int share) {
            this.phases = phases;
            this.share = share;
        }
    }

    private final RoundSystem system;
    private final Options options;
    private final int least;
    private final RunSearchFindings findings;
    private final OpenClaims doubts;
    private final Map<Question, Coverage> asked = new EnumMap<>(Question.class);

    /** The claims for which a smaller run than the sampled one was searched. */
    private final Set<String> shrunk = new HashSet<>();

    private boolean hasAskedOtherGoals;

    /** @param least the smallest group that the constraints allow */
    BlockQueries(RoundSystem system, Options options, int least, RunSearchFindings findings, OpenClaims doubts) {
        this.system = system;
        this.options = options;
        this.least = least;
        this.findings = findings;
        this.doubts = doubts;
    }

    void first(QueryRunner engine) {
        ask(Question.FIRST, engine);
    }

    void firstIfScreened(QueryRunner engine) {
        if (!doubts.screened().isEmpty()) {
            first(engine);
        }
    }

    /** A coordinator takes one of three blocks, and a fast quorum beside a classic one needs all three. */
    void besideCoordinator(QueryRunner engine) {
        if (doubts.isInDoubt()) {
            askBesideCoordinator(engine);
        }
    }

    /** Lies make the solver slow, so with liars sampling comes first. */
    void besideCoordinatorWithoutLiars(QueryRunner engine) {
        if (system.rounds().stream().allMatch(round -> round.arrival().isEmpty())) {
            askBesideCoordinator(engine);
        }
    }

    private void askBesideCoordinator(QueryRunner engine) {
        if (system.rounds().stream().anyMatch(round -> uses(round, Role.COORDINATOR))) {
            ask(Question.BESIDE_COORDINATOR, doubts.open(claim -> claim.kind() == StatedClaim.Kind.PROPERTY), engine);
        }
    }

    /** Liars take a block of their own, and so does each process that the code names by its position. */
    void setApart(QueryRunner engine) {
        if (system.rounds().stream().anyMatch(BlockQueries::setsApart)) {
            fourBlocks(engine);
        }
    }

    void fourBlocks(QueryRunner engine) {
        if (doubts.isInDoubt()) {
            ask(Question.SET_APART, engine);
        }
    }

    private static boolean setsApart(RoundRelation round) {
        return round.arrival().isPresent() || uses(round, Role.RING);
    }

    private static boolean uses(RoundRelation round, Role role) {
        return Rewriting.functions(round.formula()).stream().anyMatch(it -> it.role() == role);
    }

    void suspected(QueryRunner engine) {
        if (doubts.isInDoubt()) {
            ask(Question.SUSPECTED, engine);
        }
    }

    void fourPhasesIfScreened(QueryRunner engine) {
        if (!doubts.screened().isEmpty()) {
            fourPhases(engine);
        }
    }

    void fourPhases(QueryRunner engine) {
        if (!findings.isRefuted()) {
            askSingle(Question.FOUR_PHASES, doubts.open(any -> true), engine);
        }
    }

    /** The harder questions leave out the invariants, since each claim makes a run harder to find. */
    void longRunsOfFew(QueryRunner engine) {
        for (Question question : List.of(Question.FOUR_PHASES, Question.LARGER_GROUP, Question.SIX_PHASES)) {
            if (doubts.isInDoubt() && !findings.isRefuted()) {
                askSingle(question, question == Question.FOUR_PHASES ? doubts.open(any -> true) : openGoals(), engine);
            }
        }
    }

    /** Runs against what the algorithm is for, also if an invariant is refuted. */
    void goals(QueryRunner engine) {
        askOnce(Question.FIRST, openGoals(), LARGEST, engine);
    }

    void goalsAmongFew(QueryRunner engine) {
        Set<String> goals = openGoals();
        askSingle(Question.FOUR_PHASES, goals, engine);
        if (openGoals().equals(goals)) {
            askSingle(Question.LARGER_GROUP, goals, engine);
        }
    }

    private Set<String> openGoals() {
        return doubts.open(claim -> !RunSearchQueries.isHelper(claim));
    }

    /** Whether the solver could express four phases of the smallest group, for all claims that were open. */
    boolean hasSearchedSmallGroup() {
        return !Coverage.INEXPRESSIBLE.equals(asked.getOrDefault(Question.FOUR_PHASES, Coverage.INEXPRESSIBLE));
    }

    private void askSingle(Question question, Set<String> claims, QueryRunner engine) {
        int fewest = Math.max(FEWEST_SINGLE, least);
        int n = question == Question.LARGER_GROUP ? Math.max(fewest + 1, MOST_SINGLE) : fewest;
        if (n <= MOST_SINGLE) {
            askOnce(question, claims, n, engine);
        }
    }

    /** Fewer rounds than a sampled run of a small group has, and then fewer processes. */
    void smallerRuns(QueryRunner engine) {
        for (String claim : toShrink(n -> n <= options.largestRun())) {
            Schedule sampled = runAgainst(claim);
            if (engine.search(
                            single(Set.of(claim), sampled.n(), sampled.rounds().size() - 1))
                    .equals(Coverage.INEXPRESSIBLE)) {
                continue;
            }
            for (int n = least; n < runAgainst(claim).n(); n++) {
                engine.search(
                        single(Set.of(claim), n, runAgainst(claim).rounds().size()));
            }
            findings.minimised(claim);
        }
    }

    /** Sampling stops soon after its first run against a goal, and one of that size may break the other goals. */
    void otherGoals(QueryRunner engine) {
        for (String claim : doubts.named(it -> !RunSearchQueries.isHelper(it) && shrunk.contains(it.name()))) {
            Schedule run = runAgainst(claim);
            if (run.n() <= options.largestRun() && !openGoals().isEmpty() && !hasAskedOtherGoals) {
                hasAskedOtherGoals = true;
                engine.search(single(openGoals(), run.n(), run.rounds().size()));
            }
        }
    }

    private RunSearchQuery single(Set<String> claims, int n, int rounds) {
        return new RunSearchQuery(
                Goal.BREAK, claims, new Bounds(n, n, 0, rounds), Budget.of(options.runningInAll() / SHARE_OF_SMALLER));
    }

    /** Sampling finds a wrong fraction in some large group, which is seldom the smallest, and in a run that is hard to read. */
    void smallerGroups(QueryRunner engine) {
        for (String claim : toShrink(n -> n > options.largestRun())) {
            engine.search(query(Set.of(claim), Math.min(runAgainst(claim).n(), LARGEST), Question.FIRST));
        }
    }

    /** The claims with a sampled run in such a group, each only the first time. */
    private List<String> toShrink(IntPredicate isGroup) {
        List<String> claims = findings.broken().keySet().stream()
                .filter(claim -> isAffordable() && findings.isUnminimised(claim) && !shrunk.contains(claim))
                .filter(claim -> isGroup.test(runAgainst(claim).n())
                        && !runAgainst(claim).rounds().isEmpty())
                .toList();
        shrunk.addAll(claims);
        return claims;
    }

    private Schedule runAgainst(String claim) {
        return Objects.requireNonNull(findings.broken().get(claim)).schedule();
    }

    private void ask(Question question, QueryRunner engine) {
        Set<String> claims = doubts.open(any -> true);
        if (doubts.isOpen(Obligations.DEFINEDNESS)) {
            claims.add(Obligations.DEFINEDNESS);
        }
        ask(question, claims, engine);
    }

    private void ask(Question question, Set<String> claims, QueryRunner engine) {
        if (!findings.isRefuted()) {
            askOnce(question, claims, LARGEST, engine);
        }
    }

    private void askOnce(Question question, Set<String> claims, int largest, QueryRunner engine) {
        if (!claims.isEmpty() && isAffordable() && !asked.containsKey(question)) {
            asked.put(question, engine.search(query(claims, largest, question)));
        }
    }

    /** As with sampling, less than the usual budget asks for small groups only. */
    private boolean isAffordable() {
        return !options.quick() && options.states() >= Options.usual().states();
    }

    private RunSearchQuery query(Set<String> claims, int largest, Question question) {
        int rounds =
                system.places().opening() + question.phases * system.places().perPhase();
        return new RunSearchQuery(
                Goal.BREAK,
                claims,
                new Bounds(1, largest, 0, rounds),
                Budget.of(options.runningInAll() / question.share));
    }
}
