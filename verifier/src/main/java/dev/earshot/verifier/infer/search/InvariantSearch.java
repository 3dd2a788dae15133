package dev.earshot.verifier.infer.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.ConjectureGenerator;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.infer.groups.WeightedGroups;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The whole search for the invariants that a protocol lacks. Its result is not trusted. */
public final class InvariantSearch {
    /** The most for one pass with the usual options, in units of effort. */
    public static final long EFFORT = 100_000_000;

    /** In smaller groups no quorum differs from all processes. */
    private static final int FIRST_GROUP = 3;

    private static final int LAST_CHEAP_GROUP = 5;

    private static final double SHARE_OF_SAFETY = 0.6;
    private static final double SHARE_OF_TERMINATION = 0.4;
    private static final double SHARE_AFTER_FAILURE = 0.05;

    /** What a goal may assume. */
    public enum Pass {
        /** The earlier rounds of its phase, so that few lemmas are needed, all about the start of a phase. */
        BY_PHASES,
        /** Only its own round, so that each goal needs few lemmas. */
        BY_ROUNDS
    }

    /** Why a search has ended. */
    public enum StopReason {
        /** All obligations that lacked an invariant are proved. */
        PROVED,
        /** No lemmas were found for a goal. */
        STUCK,
        /** The budget is spent. */
        EXHAUSTED,
        /** A sampled run violates a claim. */
        REFUTED,
        /** The prover was cancelled. */
        CANCELLED
    }

    /** An invariant, and its Java for the body of {@code specify(Spec spec)}. */
    public record Invariant(GuidedClaim claim, String statement, List<ConjectureFamily> families) {}

    /**
     * What holds after a good round of which the author claims nothing.
     *
     * @param link the index of the round in the termination
     * @param statement its Java for the body of {@code specify(Spec spec)}
     */
    public record GoodRoundLemma(
            String termination, int link, Term formula, String statement, List<ConjectureFamily> families) {}

    /**
     * The first goal that stays open.
     *
     * @param claim the name of the author's claim
     * @param system with the inferred invariants; if the claim is a property, it is an invariant here
     * @param obligation of that system
     * @param composed the same with the earlier rounds of its phase, if it has any
     * @param step a counterexample to the composed obligation, or else to the other, if small groups have one
     */
    public record FirstOpenGoal(
            String claim,
            RoundSystem system,
            ProofObligation obligation,
            Optional<ComposedObligation> composed,
            Optional<Structure> step) {
        /** The names of the fields that play no part in the step. */
        public Set<String> unrelatedFields() {
            return step.isEmpty() ? Set.of() : new FieldDependencies(system).unrelated(obligation, composed);
        }
    }

    /**
     * What was found.
     *
     * @param invariants their own obligations were proved for all n
     * @param closed the names of the obligations that were proved with them
     * @param worthRetrying the open claims that a second pass may close: the work on them has composed rounds, or ran
     *     out of a budget that another open claim had used
     * @param candidates how many clauses were considered
     * @param states how many states of executed runs these were tried on
     * @param counterexamples how many counterexamples to induction chose among them
     */
    public record InferenceResult(
            StopReason ending,
            List<Invariant> invariants,
            List<GoodRoundLemma> steps,
            Set<String> closed,
            Optional<FirstOpenGoal> open,
            Set<String> worthRetrying,
            int candidates,
            int states,
            int counterexamples,
            long effort) {
        /** The Java of the invariants, then that of the steps. */
        public List<String> statements() {
            return Stream.concat(
                            invariants.stream().map(Invariant::statement),
                            steps.stream().map(GoodRoundLemma::statement))
                    .toList();
        }
    }

    /**
     * What the search is to leave alone.
     *
     * @param names that the invariants must not have, besides those that the system states
     * @param skipped the names of the obligations that are proved, or given up
     */
    public record Reserved(Set<String> names, Set<String> skipped) {}

    private final InductionGoals goals;
    private final InductionChecker induction;
    private final GoalProver prover;
    private final ProofGraph graph;
    private final InferenceBudget budget;
    private final AttemptTrace attempts;
    private final Set<String> closed = new LinkedHashSet<>();
    private final List<ProofObligation> failed = new ArrayList<>();
    private final Set<String> worthRetrying = new LinkedHashSet<>();

    private InvariantSearch(
            InductionGoals goals,
            InductionChecker induction,
            GoalProver prover,
            ProofGraph graph,
            InferenceBudget budget,
            AttemptTrace attempts) {
        this.attempts = attempts;
        this.goals = goals;
        this.induction = induction;
        this.prover = prover;
        this.graph = graph;
        this.budget = budget;
    }

    /** As the other {@code run} by phases, where no obligation is known to be proved. */
    public static <P extends RoundProcess<?, ?>> InferenceResult run(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> instances,
            Session session,
            Prover prover,
            Set<String> reserved,
            long effort,
            InvariantSearchListener progress) {
        return run(
                protocol,
                instances,
                session,
                prover,
                new Reserved(reserved, Set.of()),
                Pass.BY_PHASES,
                effort,
                progress);
    }

    /**
     * Invariants that carry as many claims as possible. The result depends on the arguments alone.
     *
     * @param instances the protocol with the parameters that are allowed among so many processes
     * @param session its memory gets the proofs of the search
     * @param effort the budget; the last question to the solver may exceed it
     */
    public static <P extends RoundProcess<?, ?>> InferenceResult run(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> instances,
            Session session,
            Prover prover,
            Reserved reserved,
            Pass pass,
            long effort,
            InvariantSearchListener progress) {
        RoundSystem system = session.model();
        InferenceBudget budget = new InferenceBudget(effort, prover::isCancelled);
        StateAccessPaths parts = new StateAccessPaths(protocol, system);
        ClauseGrammar grammar = DeepStack.call(() -> new ClauseGrammar(system, parts));
        budget.include(grammar.work);
        budget.tell(progress);
        Map<Integer, List<Protocol<P>>> made = new HashMap<>();
        IntFunction<List<Protocol<P>>> among = n -> made.computeIfAbsent(n, instances::apply);
        InductionGoals goals = new InductionGoals(system.unguided(), pass);
        int least = session.groups().least();
        List<Integer> sampled = groups(session, among, grammar);
        boolean mayWeigh = least <= FIRST_GROUP && !sampled.isEmpty() && goals.treatsProcessesAlike();
        // weights show more than a fifth process, and for less effort
        List<Integer> groups = mayWeigh && sampled.get(0) > FIRST_GROUP + 1 && sampled.get(1) == FIRST_GROUP
                ? List.of(FIRST_GROUP, FIRST_GROUP + 1)
                : sampled;
        List<SmallGroup> weighted = mayWeigh
                ? WeightedGroups.besides(
                        List.of(SmallGroup.of(FIRST_GROUP), SmallGroup.of(groups.get(0))), grammar.thresholds)
                : List.of();
        FieldCones cones = new FieldCones(system, parts);
        ReachableStateSamples examples = new ReachableStateSamples(system, grammar, grammar.over(cones.live()), budget);
        sampledGroups(sampled, grammar).forEach(n -> examples.include(n, among.apply(n)));
        try (InductionChecker induction =
                new InductionChecker(goals, prover, groups, weighted, least, grammar.landmarks.carried, budget)) {
            GoalProver forAll = new GoalProver(goals, prover, session.memory(), least, budget);
            LemmaPool pool = new LemmaPool(grammar, new ConjectureGenerator(system, parts, grammar), examples, budget);
            LemmaRefuter refuter = new LemmaRefuter(goals.system, grammar, induction, examples);
            SupportingLemmaFinder supporter =
                    new SupportingLemmaFinder(grammar, examples, induction, refuter, pool, cones, budget);
            boolean hasLiars =
                    system.rounds().stream().anyMatch(round -> round.arrival().isPresent());
            LemmasOfAllRounds allRounds = new LemmasOfAllRounds(goals, induction, examples);
            ProofEscalation escalation = new ProofEscalation(induction, forAll, pool, allRounds, hasLiars, progress);
            LemmaTrace trace = new LemmaTrace(prover.attempts(), pool, budget);
            ProofGraph graph = new ProofGraph(goals, escalation, examples, supporter, pool, cones, progress, trace);
            InvariantSearch search = new InvariantSearch(goals, induction, forAll, graph, budget, prover.attempts());
            Set<String> taken = FoundNames.taken(system);
            taken.addAll(reserved.names());
            Supplier<SpecStatementWriter> naming = () -> new SpecStatementWriter(protocol, parts, taken);
            Map<Integer, FirstOpenGoal> byLemmas = new HashMap<>();
            Function<ProofObligation, FirstOpenGoal> explaining = failed -> {
                List<GuidedClaim> found = search.invariants(naming.get()).stream()
                        .map(Invariant::claim)
                        .toList();
                return byLemmas.computeIfAbsent(
                        graph.proved(any -> true).size(),
                        any -> OpenClaimExplainer.of(failed, system.withFound(found), graph::believed, prover, groups));
            };
            StopReason ending = groups.isEmpty()
                    ? StopReason.STUCK
                    : search.pursueAll(reserved.skipped(), progress, naming, explaining);
            trace.endAll();
            if (prover.isCancelled() || ending == StopReason.REFUTED) {
                return new InferenceResult(
                        prover.isCancelled() ? StopReason.CANCELLED : ending,
                        List.of(),
                        List.of(),
                        Set.of(),
                        Optional.empty(),
                        Set.of(),
                        0,
                        examples.states(),
                        0,
                        budget.spent());
            }
            return new InferenceResult(
                    ending,
                    search.invariants(naming.get()),
                    search.steps(naming.get()),
                    search.closed,
                    search.failed.stream().findFirst().map(explaining),
                    search.worthRetrying,
                    pool.size(),
                    examples.states(),
                    supporter.counterexamples(),
                    budget.spent());
        }
    }

    private static List<Integer> sampledGroups(List<Integer> groups, ClauseGrammar grammar) {
        // up to five processes, n / 3 is no more than one
        boolean divides = grammar.thresholds.stream()
                .anyMatch(it -> Rewriting.contains(it, part -> part instanceof Apply apply && apply.is(Operator.DIV)));
        return Stream.of(groups, List.of(1, 2, 4, 5), divides ? List.of(LiteralValuation.LARGEST_GROUP) : groups)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Two small groups. If possible, the first allows every parameter to be positive, so that it has faults, and no threshold there takes all processes. */
    private static <P extends RoundProcess<?, ?>> List<Integer> groups(
            Session session, IntFunction<List<Protocol<P>>> among, ClauseGrammar grammar) {
        List<Integer> allowed = session.groups().allowed().stream()
                .filter(n -> n <= LiteralValuation.LARGEST_GROUP)
                .toList();
        ToLongFunction<Integer> quorums = n -> among.apply(n).stream()
                .filter(it -> !it.parameters().containsValue(0))
                .mapToLong(it -> grammar.properQuorums(n, it.parameters()))
                .max()
                .orElse(-1);
        // of equally good groups, max takes the first
        Stream<Integer> faulty = IntStream.rangeClosed(FIRST_GROUP, LiteralValuation.LARGEST_GROUP - 1)
                .boxed()
                .filter(n -> quorums.applyAsLong(n) >= 0)
                .max(Comparator.comparingLong(n -> n > LAST_CHEAP_GROUP ? 0 : quorums.applyAsLong(n)))
                .stream();
        return Stream.concat(faulty, allowed.stream().sorted(Comparator.comparing(n -> n < FIRST_GROUP)))
                .distinct()
                .limit(2)
                .toList();
    }

    private List<Invariant> invariants(SpecStatementWriter statements) {
        return statements.of(graph.proved(point -> !goals.points.isGap(point)));
    }

    private List<GoodRoundLemma> steps(SpecStatementWriter statements) {
        return statements.steps(graph.proved(goals.points::isGap), goals.points);
    }

    private StopReason pursueAll(
            Set<String> skipped,
            InvariantSearchListener listener,
            Supplier<SpecStatementWriter> naming,
            Function<ProofObligation, FirstOpenGoal> explaining) {
        StopReason ending = StopReason.PROVED;
        for (InductionGoals.TargetObligation wanted : goals.wanted.stream()
                .filter(it -> !skipped.contains(it.obligation().name()))
                .sorted(Comparator.comparingInt(InvariantSearch::rank).thenComparingInt(this::turn))
                .toList()) {
            ProofObligation obligation = wanted.obligation();
            if (failed.stream().anyMatch(it -> it.claim().equals(obligation.claim()))) {
                continue;
            }
            budget.startGoal(share(obligation));
            listener.pursues(obligation, budget::spent);
            long before = budget.spent();
            int compositions = goals.compositions();
            StopReason outcome = outcome(wanted);
            attempts.add(
                    Attempt.Kind.GOAL,
                    Attempt.word(goals.pass),
                    obligation.name(),
                    result(outcome),
                    budget.spent() - before);
            if (outcome == StopReason.REFUTED || outcome == StopReason.CANCELLED) {
                return outcome;
            }
            if (outcome != StopReason.PROVED && induction.hasFailedWithWeights()) {
                // a wrong threshold fails in just such a group, and a run against it ends the search
                listener.failsInLargeGroup();
                if (budget.isCancelled()) {
                    return StopReason.CANCELLED;
                }
            }
            if (outcome != StopReason.PROVED) {
                boolean isStarved = outcome == StopReason.EXHAUSTED && !failed.isEmpty() && !isFoundationOpen();
                if (isStarved || goals.compositions() > compositions) {
                    worthRetrying.add(obligation.claim());
                }
                failed.add(obligation);
                if (ending == StopReason.PROVED) {
                    ending = outcome;
                    listener.givesUp(explaining.apply(obligation), outcome);
                }
            } else if (closed.contains(obligation.name())) {
                listener.closed(obligation, invariants(naming.get()), steps(naming.get()));
            }
        }
        return ending;
    }

    private StopReason outcome(InductionGoals.TargetObligation wanted) {
        try {
            return pursue(wanted) ? StopReason.PROVED : StopReason.STUCK;
        } catch (InferenceBudget.BudgetSpentException e) {
            return budget.isCancelled() ? StopReason.CANCELLED : StopReason.EXHAUSTED;
        } catch (ArithmeticException e) {
            // candidates are evaluated in long, which a counterexample can exceed
            return StopReason.STUCK;
        } catch (ReachableStateSamples.Refuted e) {
            return StopReason.REFUTED;
        }
    }

    private static Attempt.Result result(StopReason outcome) {
        return switch (outcome) {
            case PROVED -> Attempt.Result.PROVED;
            case STUCK -> Attempt.Result.STUCK;
            case EXHAUSTED -> Attempt.Result.EXHAUSTED;
            case REFUTED -> Attempt.Result.REFUTED;
            case CANCELLED -> Attempt.Result.CANCELLED;
        };
    }

    /**
     * Once something is open on which all claims rest, no further goal can make a claim proved. A termination is
     * worth less than safety.
     */
    private double share(ProofObligation obligation) {
        if (isFoundationOpen()) {
            return SHARE_AFTER_FAILURE;
        }
        return obligation.kind() == ProofObligation.Kind.LINK ? SHARE_OF_TERMINATION : SHARE_OF_SAFETY;
    }

    private boolean isFoundationOpen() {
        return failed.stream().anyMatch(ProofObligation::isFoundation);
    }

    /** What all proofs rest on comes first, then safety. */
    private static int rank(InductionGoals.TargetObligation wanted) {
        return switch (wanted.obligation().kind()) {
            case INITIAL, KEPT, DEFINED -> 0;
            case FOLLOWS -> 1;
            case STEP, ENFORCED -> 2;
            case IN_RANGE, LINK, POSSIBLE -> 3;
        };
    }

    /**
     * A property that fails uses most of the budget, and leaves lemmas given up that the next may need. So the second pass
     * takes the properties in the opposite order.
     */
    private int turn(InductionGoals.TargetObligation wanted) {
        ProofObligation obligation = wanted.obligation();
        boolean isReversed = goals.pass == Pass.BY_ROUNDS && obligation.kind() == ProofObligation.Kind.FOLLOWS;
        return isReversed
                ? -goals.system.claims().stream()
                        .map(GuidedClaim::name)
                        .toList()
                        .indexOf(obligation.claim())
                : 0;
    }

    /** Whether the obligation needs no lemma, or has got some. */
    private boolean pursue(InductionGoals.TargetObligation wanted) {
        ProofObligation obligation = wanted.obligation();
        if (wanted.ways().stream().anyMatch(way -> needsNoLemma(way, obligation))) {
            return true;
        }
        boolean isClosed = wanted.ways().stream()
                .filter(way -> obligation.smallestGroup(wanted.ways().indexOf(way)) == 1)
                .anyMatch(way -> graph.close(goals.compose(way), obligation));
        if (isClosed) {
            closed.add(obligation.name());
        }
        return isClosed;
    }

    /** Whether the goal holds of its round alone, as far as small groups tell. No lemma helps where only the prover fails. */
    private boolean needsNoLemma(ProofGraphNode goal, ProofObligation obligation) {
        if (obligation.kind() == ProofObligation.Kind.IN_RANGE) {
            return prover.proves(goal, List.of(), GoalProver.Attempt.GLANCE);
        }
        InductionChecker.Answer answer = induction.check(goal, List.of());
        return answer.counterexample().isEmpty()
                && (prover.proves(goal, List.of(), GoalProver.Attempt.GLANCE) || !induction.failsInAnotherGroup(goal));
    }
}
