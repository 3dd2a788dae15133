package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.blocks.BlockStepSearch;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.inference.clauses.InputCarryingFields;
import dev.earshot.verifier.inference.clauses.LiteralValuation;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.smt.IncrementalModelFinder;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether goals follow from lemmas in small groups. */
final class InductionChecker implements AutoCloseable {
    /**
     * What the groups say of a goal.
     *
     * @param counterexample satisfies the lemmas and violates the goal; valid until the next question
     * @param needed else those lemmas that were needed, or all if the solver gave up
     */
    record Answer(
            Optional<Supplier<Structure>> counterexample, List<CandidateLemma.AtPoint> needed, boolean isGivenUp) {
        boolean holds() {
            return counterexample.isEmpty() && !isGivenUp;
        }
    }

    /** Goals that begin with the same round, and go on or not, have most formulas in common. */
    private record Segment(int round, boolean isComposed) {
        static Segment of(GoalForm form) {
            return new Segment(form.round(), form.isComposed());
        }
    }

    private final InductionGoals goals;
    private final RoundSystem system;
    private final Prover prover;
    private final InferenceBudget budget;
    private final InputCarryingFields carried;
    private final List<Integer> groups;
    private final int least;
    private final Sequent vocabulary;
    /** How many values beyond the sentinels a carried integer may have. */
    private final int values;

    /** An application of each function of the state. */
    private final List<Term> fields;

    private final Map<List<Object>, IncrementalModelFinder> solvers = new HashMap<>();
    private final Map<List<Term>, List<Term>> fewValues = new HashMap<>();
    private final Map<Function, Term> bounds = new HashMap<>();
    /** The smallest group in which the solver gave up. */
    private final Map<Segment, Integer> tooLarge = new HashMap<>();
    /** By goal and group, the searches that found nothing. */
    private final Map<List<Object>, List<IncrementalModelFinder.Answer>> fruitless = new HashMap<>();

    /**
     * @param groups in which counterexamples are searched; every goal is tried in the first
     * @param least the smallest group that the constraints allow
     */
    InductionChecker(
            InductionGoals goals,
            Prover prover,
            List<Integer> groups,
            int least,
            InputCarryingFields carried,
            InferenceBudget budget) {
        this.goals = goals;
        this.system = goals.system;
        this.prover = prover;
        this.groups = groups;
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

    /** Searches the first group, and those in which the goal has had a counterexample. */
    Answer check(ProofGraphNode goal, List<CandidateLemma.AtPoint> assumed) {
        return check(
                goal.form,
                assumed,
                Stream.concat(Stream.of(groups.get(0)), goal.furtherGroups.stream())
                        .toList());
    }

    private Answer check(GoalForm form, List<CandidateLemma.AtPoint> assumed, Collection<Integer> among) {
        Set<Term> needed = new HashSet<>();
        boolean isGivenUp = false;
        for (int n : among) {
            IncrementalModelFinder.Answer answer = search(form, assumed, n);
            if (answer.structure().isPresent()) {
                return new Answer(
                        Optional.of(() -> total(answer.structure().get().get(), state(form.atEnd()))),
                        List.of(),
                        false);
            }
            needed.addAll(answer.conflict());
            if (answer.isGivenUp()) {
                isGivenUp = true;
                tooLarge.merge(Segment.of(form), n, Math::min);
            }
        }
        return new Answer(
                Optional.empty(),
                assumed.stream().filter(it -> needed.contains(it.term())).toList(),
                isGivenUp);
    }

    private IncrementalModelFinder.Answer search(GoalForm form, List<CandidateLemma.AtPoint> assumed, int n) {
        Set<Term> formulas = new LinkedHashSet<>(form.premises());
        assumed.forEach(each -> formulas.add(each.term()));
        if (groups.contains(n) && !form.isInitial()) {
            formulas.addAll(fewValues(form.premises()));
        }
        List<IncrementalModelFinder.Answer> earlier =
                fruitless.computeIfAbsent(List.of(form.goal(), n), any -> new ArrayList<>());
        for (IncrementalModelFinder.Answer each : earlier) {
            if (formulas.containsAll(each.conflict())
                    && (!each.isGivenUp() || each.conflict().containsAll(formulas))) {
                budget.spend(InferenceBudget.STATE);
                return each;
            }
        }
        IncrementalModelFinder.Answer answer = ask(Segment.of(form), n, List.copyOf(formulas), form.goal());
        if (answer.structure().isEmpty()) {
            earlier.add(answer);
        }
        return answer;
    }

    /**
     * Searches a run of the first group that ends where the goal is false.
     *
     * @param run the formulas that say what a run is
     * @param moments each moves a term to a state that the model is to have
     */
    Answer againstRun(List<Term> run, Term goal, List<UnaryOperator<Term>> moments) {
        List<Term> formulas = new ArrayList<>(run);
        formulas.addAll(fewValues(run));
        IncrementalModelFinder.Answer answer = ask(new Segment(GoalForm.START, true), groups.get(0), formulas, goal);
        List<Function> later =
                moments.stream().flatMap(it -> state(it).stream()).toList();
        return new Answer(answer.structure().map(it -> () -> total(it.get(), later)), List.of(), answer.isGivenUp());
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

    private IncrementalModelFinder.Answer ask(Segment segment, int n, List<Term> formulas, Term goal) {
        IncrementalModelFinder.Answer answer = solvers.computeIfAbsent(
                        List.of(segment, n), any -> IncrementalModelFinder.of(prover, n, vocabulary))
                .refute(formulas, goal);
        budget.spend(InferenceBudget.QUESTION + answer.effort());
        return answer;
    }

    /** Whether another small group has a counterexample to the goal with its support; it is searched from now on. */
    boolean failsInAnotherGroup(ProofGraphNode goal) {
        return failsIn(goal, Stream.concat(IntStream.rangeClosed(least, 2).boxed(), groups.stream()));
    }

    /** As {@link #failsInAnotherGroup}, for the next larger group, which takes much longer. */
    boolean failsInLargerGroup(ProofGraphNode goal) {
        return failsIn(goal, Stream.of(4, Math.min(LiteralValuation.LARGEST_GROUP, Collections.max(groups) + 1)));
    }

    /** A solver that has given up in a group may still find a counterexample there, but is not asked for larger ones. */
    private boolean failsIn(ProofGraphNode goal, Stream<Integer> sizes) {
        for (int n : sizes.toList()) {
            boolean isNew = (goal.form.isInitial() || n != groups.get(0)) && !goal.furtherGroups.contains(n);
            if (isNew
                    && n <= tooLarge.getOrDefault(Segment.of(goal.form), n)
                    && check(goal.form, goal.support, List.of(n))
                            .counterexample()
                            .isPresent()) {
                return goal.furtherGroups.add(n);
            }
        }
        return false;
    }

    /** Whether a goal about one round has a counterexample among blocks, so that no attempt can prove it. */
    boolean failsAmongBlocks(ProofGraphNode goal) {
        if (goal.form.isInitial() || goal.form.isComposed()) {
            return false;
        }
        BlockStepSearch.Result search = BlockStepSearch.refute(
                prover, system, goal.form.round(), goals.sequent(goal, goal.support), InferenceBudget.AMONG_BLOCKS);
        budget.spend(search.effort());
        return search.counterexample().isPresent();
    }

    /** Gives values to what the question did not speak of: at its start, and in these later states. */
    private Structure total(Structure partial, List<Function> later) {
        budget.spend(InferenceBudget.QUESTION);
        List<Function> functions = new ArrayList<>(system.parameters());
        functions.addAll(List.of(Vocabulary.PHASE, Vocabulary.COORDINATOR, Vocabulary.ALIVE, Function.NUMBER));
        system.functions().forEach(field -> functions.addAll(List.of(field, Tense.INITIAL.of(field))));
        functions.addAll(later);
        Structure.Builder builder = partial.toBuilder();
        functions.forEach(function -> builder.otherwise(function, Value.defaultOf(function.result())));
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
