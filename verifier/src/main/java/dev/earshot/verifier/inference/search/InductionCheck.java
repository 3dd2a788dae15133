package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.SearchResult;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks small groups whether some candidates are inductive, and whether the claims follow from them. */
final class InductionCheck {
    /** Stands for the round where a situation is the initial state, of which no invariant is assumed. */
    static final int START = -1;

    /** Larger groups take far longer, and are searched only where a proof fails in one. */
    private static final int FIRST_GROUPS = 3;

    /**
     * The hypotheses of a goal, without the candidates.
     *
     * @param round at whose start the candidates are assumed
     */
    record Situation(int round, Set<Labelled> premises) {}

    /** A structure that satisfies the situation and the candidates but violates a goal. */
    record Failure(Situation situation, Structure structure) {}

    private final TransitionSystem system;
    private final Prover prover;
    private final Budget budget;
    private final List<Labelled> background = new ArrayList<>();
    /** The start, and then each round. */
    private final List<Situation> steps = new ArrayList<>();
    /** The ways to show each obligation that are not ruled out; the first is pursued. */
    private final Map<Obligation, Deque<Sequent>> goals = new LinkedHashMap<>();

    private final Set<Integer> sizes = new TreeSet<>();
    /** What was found before often answers a later question. */
    private final Deque<Failure> found = new ArrayDeque<>();

    private final Map<Shown, List<Set<Term>>> shown = new HashMap<>();

    /** A goal that has no counterexample among n processes, given some candidates. */
    private record Shown(Situation situation, int n, Term goal) {}

    /** @param groups the smallest that the constraints allow */
    InductionCheck(TransitionSystem system, Prover prover, List<Integer> groups, Budget budget) {
        this.system = system;
        this.budget = budget;
        this.prover = prover;
        groups.stream().limit(FIRST_GROUPS).forEach(sizes::add);
        Premises premises = new Premises(system);
        background.add(premises.initialState());
        background.addAll(premises.given());
        steps.add(situation(START, premises.constants()));
        system.rounds().forEach(round -> steps.add(situation(round.index(), premises.stepping(round.index()))));
        for (Obligation obligation : Obligations.of(system.unguided())) {
            if (obligation.kind() != Obligation.Kind.INITIAL
                    && !obligation.alternatives().isEmpty()) {
                goals.put(obligation, new ArrayDeque<>(obligation.alternatives()));
            }
        }
    }

    private Situation situation(int round, List<Labelled> premises) {
        Set<Labelled> all = new LinkedHashSet<>(premises);
        background.stream()
                .filter(each -> premises.stream().noneMatch(it -> it.label().equals(each.label())))
                .forEach(all::add);
        return new Situation(round, all);
    }

    private Situation situation(Obligation obligation) {
        return obligation.kind() == Obligation.Kind.KEPT
                ? steps.get(obligation.round() + 1)
                : situation(obligation.round(), ways(obligation).element().hypotheses());
    }

    private Deque<Sequent> ways(Obligation pursued) {
        return Objects.requireNonNull(goals.get(pursued));
    }

    /** Stops pursuing these obligations. */
    void ignore(Predicate<Obligation> which) {
        goals.keySet().removeIf(which);
    }

    /** Searches groups of this size too from now on; false if it did before. */
    boolean include(int n) {
        return sizes.add(n);
    }

    /** Whether the obligation of this name is still pursued. */
    boolean isPursued(String obligation) {
        return goals.keySet().stream().anyMatch(each -> each.name().equals(obligation));
    }

    /**
     * A failure in as small a group as has one. A search that the solver gives up counts as none: a proof comes later.
     */
    Optional<Failure> failure(Collection<Candidate> chosen) {
        Map<Situation, List<Term>> wanted = new LinkedHashMap<>();
        for (Situation step : steps) {
            wanted.put(step, new ArrayList<>(kept(step, chosen).values()));
        }
        goals.forEach((obligation, ways) -> wanted.computeIfAbsent(situation(obligation), any -> new ArrayList<>())
                .add(ways.element().goal().formula()));
        for (Failure earlier : found) {
            Predicate<Term> holds = term -> Evaluator.holds(term, earlier.structure());
            if (assumed(earlier.situation(), chosen).stream().allMatch(holds)
                    && !wanted.getOrDefault(earlier.situation(), List.of()).stream()
                            .allMatch(holds)) {
                return Optional.of(earlier);
            }
        }
        for (int n : sizes) {
            for (Map.Entry<Situation, List<Term>> each : wanted.entrySet()) {
                Optional<Failure> failure = search(each.getKey(), n, assumed(each.getKey(), chosen), each.getValue());
                if (failure.isPresent()) {
                    found.push(failure.get());
                    return failure;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Failure> search(Situation situation, int n, Set<Term> assumed, List<Term> wanted) {
        List<Term> open = wanted.stream()
                .filter(goal -> shown.getOrDefault(new Shown(situation, n, goal), List.of()).stream()
                        .noneMatch(assumed::containsAll))
                .toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        List<Labelled> hypotheses = new ArrayList<>(situation.premises());
        assumed.forEach(term -> hypotheses.add(new Labelled("candidate " + hypotheses.size(), term)));
        Sequent sequent = new Sequent("inference", hypotheses, new Labelled("all that is open", Terms.and(open)));
        SearchResult result = prover.refute(sequent, n);
        budget.spend(Budget.QUESTION + result.effort());
        if (result instanceof SearchResult.Found model) {
            return Optional.of(new Failure(situation, total(model.structure())));
        }
        open.forEach(goal -> shown.computeIfAbsent(new Shown(situation, n, goal), any -> new ArrayList<>())
                .add(assumed));
        return Optional.empty();
    }

    /** Gives values to what the question did not speak of, and later ones may. */
    private Structure total(Structure partial) {
        Set<Function> functions = new LinkedHashSet<>(system.parameters());
        functions.addAll(List.of(Vocabulary.PHASE, Vocabulary.COORDINATOR, Vocabulary.ALIVE));
        for (Tense moment : Tense.values()) {
            system.functions().forEach(function -> functions.add(moment.of(function)));
        }
        goals.values()
                .forEach(ways -> functions.addAll(
                        Rewriting.functions(ways.element().goal().formula())));
        Structure.Builder builder = partial.toBuilder();
        functions.forEach(function -> builder.otherwise(function, Value.defaultOf(function.result())));
        return builder.build();
    }

    private static Set<Term> assumed(Situation situation, Collection<Candidate> chosen) {
        return chosen.stream()
                .filter(each -> situation.round() != START && each.rounds.get(situation.round()))
                .map(Candidate::term)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private int next(Situation step) {
        return (step.round() + 1) % system.rounds().size();
    }

    /** What the candidates say of the end of a step. */
    private Map<Candidate, Term> kept(Situation step, Collection<Candidate> candidates) {
        Map<Candidate, Term> kept = new LinkedHashMap<>();
        for (Candidate each : candidates) {
            if (each.rounds.get(next(step))) {
                kept.put(
                        each,
                        step.round() == START
                                ? system.initially(each.term())
                                : system.after(step.round(), each.term()));
            }
        }
        return kept;
    }

    /** Takes the round from those candidates that are false at the end of the failing step. */
    void weaken(Failure failure, Collection<Candidate> chosen) {
        if (steps.contains(failure.situation())) {
            kept(failure.situation(), chosen).forEach((candidate, goal) -> {
                if (!Evaluator.holds(goal, failure.structure())) {
                    candidate.rounds.clear(next(failure.situation()));
                }
            });
        }
    }

    /** The obligations that fail there. */
    List<Obligation> broken(Failure failure) {
        return goals.keySet().stream()
                .filter(each -> situation(each).equals(failure.situation()))
                .filter(each -> !Evaluator.holds(ways(each).element().goal().formula(), failure.structure()))
                .toList();
    }

    /** Gives up the way in which the obligation was pursued. */
    void abandon(Obligation obligation) {
        ways(obligation).remove();
        goals.values().removeIf(Deque::isEmpty);
    }
}
