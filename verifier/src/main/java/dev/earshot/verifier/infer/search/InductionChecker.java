package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.InputCarryingFields;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.IncrementalModelFinder;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.blocks.BlockStepSearch;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether goals follow from lemmas in small groups. */
final class InductionChecker implements AutoCloseable {
    /**
     * What the groups say of a goal.
     *
     * @param counterexample satisfies the lemmas and violates the goal; valid until the next question
     * @param group the last one that was searched
     * @param needed the lemmas that were needed in the groups where the solver has finished
     * @param isCostly whether the solver gave up or took long, so that it is not worth asking again with each lemma left out
     */
    record Answer(
            Optional<Supplier<Structure>> counterexample,
            SmallGroup group,
            List<CandidateLemma.AtPoint> needed,
            boolean isGivenUp,
            boolean isCostly) {
        boolean holds() {
            return counterexample.isEmpty() && !isGivenUp;
        }
    }

    /** Goals that begin with the same round, and go on or not, have most formulas in common. */
    private record Segment(int round, boolean isComposed) {
        /** The rounds of a run, from its initial state on. */
        static final Segment OF_RUNS = new Segment(GoalForm.START, true);

        static Segment of(GoalForm form) {
            return new Segment(form.round(), form.isComposed());
        }
    }

    /** In units of effort times processes; a proof for all n takes about as long. */
    private static final long COSTLY = 2_000_000;

    /** Groups up to this size cost little. */
    private static final int SMALL = 3;

    /** A long search has so many times the usual effort. */
    private static final int LONG = 3;

    /** In a group that is too large for the solver, it finds a counterexample at once or not at all. */
    private static final double SHORT = 0.25;

    private final InductionGoals goals;
    private final RoundSystem system;
    private final Prover prover;
    private final InferenceBudget budget;
    private final InputCarryingFields carried;
    private final List<Integer> groups;

    /** They show what thresholds allow only in large groups. */
    private final List<SmallGroup> weighted;

    /** Those of them in which a goal has had a counterexample. Every goal is tried in these. */
    private final Set<SmallGroup> telling = new LinkedHashSet<>();

    private final int least;
    private final Sequent vocabulary;
    /** How many values beyond the sentinels a carried integer may have. */
    private final int values;

    /** An application of each function of the state. */
    private final List<Term> fields;

    private final Map<List<Object>, IncrementalModelFinder> solvers = new HashMap<>();
    private final Map<List<Term>, List<Term>> fewValues = new HashMap<>();
    private final Map<List<Object>, Term> weighed = new HashMap<>();
    private final Map<Function, Term> bounds = new HashMap<>();
    /** The smallest group in which the solver gave up. */
    private final Map<Segment, Integer> tooLarge = new HashMap<>();
    /** By goal and group, the searches that found nothing. */
    private final Map<List<Object>, List<IncrementalModelFinder.Answer>> fruitless = new HashMap<>();

    /**
     * @param groups in which counterexamples are searched; every goal is tried in the first
     * @param weighted in which a goal is tried before the prover gets it
     * @param least the smallest group that the constraints allow
     */
    InductionChecker(
            InductionGoals goals,
            Prover prover,
            List<Integer> groups,
            List<SmallGroup> weighted,
            int least,
            InputCarryingFields carried,
            InferenceBudget budget) {
        this.goals = goals;
        this.system = goals.system;
        this.prover = prover;
        this.groups = groups;
        this.weighted = weighted;
        this.least = least;
        this.carried = carried;
        this.budget = budget;
        this.values = new Premises(system).given().isEmpty() ? 1 : 2;
        this.fields = Stream.concat(system.functions().stream(), Stream.of(Vocabulary.ALIVE))
                .map(field -> Terms.apply(
                        field,
                        field.parameters().stream()
                                .<Term>map(sort -> Var.fresh("a", sort))
                                .toList()))
                .toList();
        List<Labelled> all = new ArrayList<>();
        goals.vocabulary().forEach(formula -> all.add(new Labelled("formula " + all.size(), formula)));
        this.vocabulary = new Sequent("inference", all, new Labelled("none", Literal.FALSE));
    }

    /** Searches the usual groups, and those in which the goal has had a counterexample; the smallest first. */
    Answer check(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        return goal.overlooked.stream()
                .filter(it -> assumed.stream().noneMatch(lemma -> lemma.isFalseIn(it)))
                .findFirst()
                .map(step -> new Answer(Optional.of(() -> step), SmallGroup.in(step), List.of(), false, false))
                .orElseGet(() -> check(goal, assumed, searched(goal)));
    }

    /** A group of three has most counterexamples of a larger one, and the solver soon finishes it. */
    private List<SmallGroup> searched(ProofGraphNode goal) {
        Set<SmallGroup> searched = new LinkedHashSet<>(List.of(SmallGroup.of(groups.get(0))));
        if (groups.get(0) > SMALL && least <= SMALL && !goal.form.isInitial()) {
            searched.add(SmallGroup.of(SMALL));
        }
        searched.addAll(goal.furtherGroups);
        searched.addAll(telling);
        return searched.stream()
                .sorted(Comparator.comparingInt(SmallGroup::size))
                .toList();
    }

    private Answer check(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed, List<SmallGroup> among) {
        GoalForm form = goal.form;
        Set<Term> needed = new HashSet<>();
        boolean isGivenUp = false;
        boolean isCostly = false;
        for (SmallGroup group : among) {
            int n = group.size();
            IncrementalModelFinder.Answer answer = search(form, assumed, group, times(goal, n));
            if (answer.structure().isPresent()) {
                return new Answer(
                        Optional.of(() -> total(answer.structure().get().get(), group, state(form.atEnd()))),
                        group,
                        List.of(),
                        false,
                        false);
            }
            needed.addAll(answer.isGivenUp() ? Set.of() : answer.conflict());
            isCostly |= answer.isGivenUp() || answer.effort() * n > COSTLY;
            if (answer.isGivenUp()) {
                isGivenUp = true;
                tooLarge.merge(Segment.of(form), n, Math::min);
            }
        }
        return new Answer(
                Optional.empty(),
                among.get(among.size() - 1),
                assumed.stream().filter(it -> needed.contains(it.term())).toList(),
                isGivenUp,
                isCostly);
    }

    /** How many times its usual effort the solver gets. Once it has given up, the prover is the better one to ask. */
    private double times(ProofGraphNode goal, int n) {
        boolean mayFinish = n <= SMALL + 1 && n < tooLarge.getOrDefault(Segment.of(goal.form), n + 1);
        if (mayFinish || (goal.isHard && n == groups.get(0))) {
            return LONG;
        }
        return n > SMALL && n >= tooLarge.getOrDefault(Segment.of(goal.form), n + 1) ? SHORT : 1;
    }

    private IncrementalModelFinder.Answer search(
            GoalForm form, List<CandidateLemma.AtPoint> assumed, SmallGroup group, double times) {
        Set<Term> formulas = new LinkedHashSet<>(form.premises());
        assumed.forEach(each -> formulas.add(each.term()));
        if (groups.contains(group.size()) && !form.isInitial()) {
            formulas.addAll(fewValues(form.premises()));
        }
        List<IncrementalModelFinder.Answer> earlier =
                fruitless.computeIfAbsent(List.of(form.goal(), group), any -> new ArrayList<>());
        for (IncrementalModelFinder.Answer each : earlier) {
            boolean isWorthRepeating = times > 1 && each.effort() < COSTLY / 2;
            if (formulas.containsAll(each.conflict())
                    && (!each.isGivenUp() || (each.conflict().containsAll(formulas) && !isWorthRepeating))) {
                budget.spend(InferenceBudget.STATE);
                return each;
            }
        }
        IncrementalModelFinder.Answer answer =
                ask(form.sequent().name(), Segment.of(form), group, List.copyOf(formulas), form.goal(), times);
        if (answer.structure().isEmpty()) {
            earlier.add(answer);
        }
        return answer;
    }

    /**
     * Searches a run that ends where the goal is false.
     *
     * @param run the formulas that say what a run is
     * @param moments each moves a term to a state that the model is to have
     */
    Answer againstRun(SmallGroup group, List<Term> run, Term goal, List<UnaryOperator<Term>> moments) {
        List<Term> formulas = new ArrayList<>(run);
        formulas.addAll(fewValues(run));
        IncrementalModelFinder.Answer answer = ask("a lemma", Segment.OF_RUNS, group, formulas, goal, 2);
        List<Function> later =
                moments.stream().flatMap(it -> state(it).stream()).toList();
        return new Answer(
                answer.structure().map(it -> () -> total(it.get(), group, later)),
                group,
                List.of(),
                answer.isGivenUp(),
                answer.effort() * group.size() > COSTLY);
    }

    /** The group in which to look for a run, if a goal has a counterexample in this one. */
    SmallGroup forRuns(SmallGroup failing) {
        int n = failing.size();
        return failing.isWeighted()
                ? failing
                : SmallGroup.of(groups.get(0) <= SMALL + 1 && n <= groups.get(0) ? groups.get(0) : Math.max(n, SMALL));
    }

    /** That the carried integers of the premises have few values. */
    private List<Term> fewValues(List<Term> premises) {
        return fewValues.computeIfAbsent(
                premises,
                any -> Rewriting.functions(Terms.and(premises)).stream()
                        .filter(carried::contains)
                        .map(function -> bounds.computeIfAbsent(function, it -> carried.few(Set.of(it), values)))
                        .toList());
    }

    private IncrementalModelFinder.Answer ask(
            String subject, Segment segment, SmallGroup group, List<Term> formulas, Term goal, double times) {
        IncrementalModelFinder solver = solvers.computeIfAbsent(
                List.of(segment, group), any -> IncrementalModelFinder.of(prover, group.size(), vocabulary));
        List<Term> given = Stream.concat(formulas.stream().map(it -> weighed(it, group)), group.premises().stream())
                .toList();
        IncrementalModelFinder.Answer answer = solver.refute(given, weighed(goal, group), times);
        trace(
                (group.isWeighted() ? "weighted-" : "") + (segment.equals(Segment.OF_RUNS) ? "run" : "step"),
                subject + ", n=" + group.size(),
                answer.structure().isPresent(),
                answer.isGivenUp(),
                answer.effort());
        budget.spend(InferenceBudget.question(answer), answer.effort());
        Set<Term> conflict = formulas.stream()
                .filter(it -> answer.conflict().contains(weighed(it, group)))
                .collect(Collectors.toSet());
        return new IncrementalModelFinder.Answer(
                answer.structure(), conflict, answer.effort(), answer.translated(), answer.isGivenUp());
    }

    private void trace(String name, String subject, boolean hasFound, boolean isGivenUp, long effort) {
        Attempt.Result inVain = isGivenUp ? Attempt.Result.EXHAUSTED : Attempt.Result.NONE;
        prover.attempts()
                .add(
                        Attempt.Kind.SEARCH,
                        "induction/" + name,
                        subject,
                        hasFound ? Attempt.Result.FOUND : inVain,
                        effort);
    }

    private Term weighed(Term formula, SmallGroup group) {
        return group.isWeighted()
                ? weighed.computeIfAbsent(List.of(formula, group), any -> group.weighed(formula))
                : formula;
    }

    /**
     * Whether a group below the first, or one with weights, has a counterexample to the goal with its lemmas; it is searched from now on. Such
     * groups cost less than a proof that fails.
     */
    boolean failsInSmallerGroup(ProofGraphNode goal) {
        if (goal.support.isEmpty() && !goal.isCostly) {
            return false;
        }
        return (groups.get(0) > SMALL
                        && failsIn(goal, IntStream.rangeClosed(least, SMALL).boxed()))
                || failsWithWeights(goal);
    }

    /** As {@link #failsInSmallerGroup}, for all small groups. Where the solver has given up, it gets a second look. */
    boolean failsInAnotherGroup(ProofGraphNode goal) {
        Segment segment = Segment.of(goal.form);
        if (failsIn(
                        goal,
                        Stream.concat(IntStream.rangeClosed(least, 2).boxed(), groups.stream())
                                .filter(n -> n <= tooLarge.getOrDefault(segment, n)))
                || failsWithWeights(goal)) {
            return true;
        }
        if (goal.isHard || !check(goal, goal.assumed()).isGivenUp()) {
            return false;
        }
        goal.isHard = true;
        return check(goal, goal.assumed()).counterexample().isPresent();
    }

    /** As {@link #failsInSmallerGroup}, for larger groups. Only these tell fractions such as 2/5 and 1/2 apart. */
    boolean failsInLargerGroup(ProofGraphNode goal) {
        return failsIn(goal, Stream.of(4, 5, LiteralValuation.LARGEST_GROUP).filter(n -> n >= least));
    }

    private boolean failsIn(ProofGraphNode goal, Stream<Integer> sizes) {
        return sizes.map(SmallGroup::of)
                .filter(it -> !searched(goal).contains(it) && failsIn(goal, it))
                .findFirst()
                .map(goal.furtherGroups::add)
                .orElse(false);
    }

    /** Whether some goal has held in the small groups, and failed among weighted blocks. */
    boolean hasFailedWithWeights() {
        return !telling.isEmpty();
    }

    private boolean failsWithWeights(ProofGraphNode goal) {
        // a goal may have got its lemmas before the group was known to be telling
        Optional<SmallGroup> failing =
                weighted.stream().filter(it -> failsIn(goal, it)).findFirst();
        failing.ifPresent(telling::add);
        return failing.isPresent();
    }

    private boolean failsIn(ProofGraphNode goal, SmallGroup group) {
        return check(goal, goal.assumed(), List.of(group)).counterexample().isPresent();
    }

    /** Whether a goal about one round has a counterexample among blocks, so that no attempt can prove it. */
    boolean failsAmongBlocks(ProofGraphNode goal) {
        if (goal.form.isInitial() || goal.form.isComposed()) {
            return false;
        }
        BlockStepSearch.Result search = BlockStepSearch.refute(
                prover, system, goal.form.round(), goals.sequent(goal, goal.assumed()), InferenceBudget.AMONG_BLOCKS);
        trace(
                "step-among-blocks",
                goal.form.sequent().name(),
                search.counterexample().isPresent(),
                search.effort() >= InferenceBudget.AMONG_BLOCKS,
                search.effort());
        budget.spend(search.effort(), search.effort());
        return search.counterexample().isPresent();
    }

    /** Gives values to what the question did not speak of: at its start, and in these later states. */
    private Structure total(Structure partial, SmallGroup group, List<Function> later) {
        budget.spend(InferenceBudget.QUESTION);
        List<Function> functions = new ArrayList<>(system.parameters());
        functions.addAll(List.of(Vocabulary.PHASE, Vocabulary.COORDINATOR, Vocabulary.ALIVE, Function.NUMBER));
        system.functions().forEach(field -> functions.addAll(List.of(field, Tense.INITIAL.of(field))));
        functions.addAll(later);
        Structure.Builder builder = partial.toBuilder();
        functions.forEach(function -> builder.otherwise(function, Value.defaultOf(function.result())));
        group.mark(builder);
        return builder.build();
    }

    /** The symbols of the state at a moment. */
    private List<Function> state(UnaryOperator<Term> moment) {
        return fields.stream()
                .flatMap(field -> Rewriting.functions(moment.apply(field)).stream())
                .toList();
    }

    @Override
    public void close() {
        solvers.values().forEach(IncrementalModelFinder::close);
    }
}
