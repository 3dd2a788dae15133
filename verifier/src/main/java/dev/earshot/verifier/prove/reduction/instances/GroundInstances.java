package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The instances that the solver has, and the applications of functions in them. */
final class GroundInstances {
    private final Problem problem;
    private final Map<Instance, Term> formulas = new LinkedHashMap<>();
    private final Map<Term, Ancestry> ancestries = new HashMap<>();
    private final Map<Symbol, List<Apply>> applications = new HashMap<>();
    private final Map<Term, Integer> numbers = new HashMap<>();
    private final Map<Scheme, int[]> uses = new HashMap<>();
    private final Map<Sort, Term> arbitrary = new HashMap<>();
    private final Deque<Apply> unseen = new ArrayDeque<>();

    GroundInstances(Problem problem) {
        this.problem = problem;
    }

    /** The formula of the instance; null if it was not added. */
    @Nullable
    Term formula(Instance instance) {
        return formulas.get(instance);
    }

    Map<Instance, Term> all() {
        return new LinkedHashMap<>(formulas);
    }

    int size() {
        return formulas.size();
    }

    /** How many different terms the instances have. */
    int terms() {
        return ancestries.size();
    }

    /** How many instances of the scheme have witnesses that weigh no more than those in these values. */
    int uses(Scheme scheme, List<Term> values) {
        int[] byCost = uses.get(scheme);
        return byCost == null ? 0 : Arrays.stream(byCost, 0, cost(values) + 1).sum();
    }

    private int cost(List<Term> values) {
        Ancestry all = Ancestry.NONE;
        for (Term value : values) {
            all = all.with(ancestry(value));
        }
        return Math.min(all.cost(), Costs.MOST);
    }

    /** A number that orders the known applications. */
    int number(Apply use) {
        return numbers.getOrDefault(use, 0);
    }

    List<Apply> applications(Symbol function) {
        return applications.getOrDefault(function, List.of());
    }

    /** A constant of which nothing is known, since no sort is empty. */
    Term arbitrary(Sort sort) {
        return arbitrary.computeIfAbsent(
                sort, any -> Terms.apply(problem.names.fresh("any", List.of(), sort, Role.SKOLEM)));
    }

    /**
     * Adds the instance, and those that its new terms call for whatever the model is: bounds of counts and positions,
     * and the equations of fields.
     *
     * @param into is given each new instance with its formula
     */
    void add(Instance instance, int cost, Map<Instance, Term> into) {
        take(instance, into);
        while (!unseen.isEmpty()) {
            Apply use = unseen.poll();
            NamedBinder named = problem.names.of(use.symbol());
            if (named != null && named.isCount()) {
                take(new Instance(problem.schemes.bounds(named), use.arguments()), into);
            } else if (use.is(Function.POSITION)) {
                take(new Instance(problem.schemes.position(), use.arguments()), into);
            } else if (use.is(Function.IN_TURN) && !(use.argument(0) instanceof Apply i && i.is(Function.POSITION))) {
                take(new Instance(problem.schemes.laps(), use.arguments()), into);
            } else if (problem.definitions.hasEquation(use.symbol())
                    && ancestry(use).cost() <= cost) {
                take(equation(use), into);
            }
        }
    }

    /** The instance that defines this use of a function that has an equation. */
    Instance equation(Apply use) {
        Definitions.Definition equation = problem.definitions.of(use.symbol()).get(0);
        List<Term> values = new ArrayList<>(equation.denied().arguments());
        Collections.addAll(values, equation.values(use));
        return new Instance(problem.schemes.example(equation.some()), values);
    }

    private void take(Instance instance, Map<Instance, Term> into) {
        if (!formulas.containsKey(instance)) {
            Term formula = instance.formula();
            formulas.put(instance, formula);
            uses.computeIfAbsent(instance.scheme(), any -> new int[Costs.MOST + 1])[cost(instance.values())]++;
            into.put(instance, formula);
            ancestry(formula);
        }
    }

    /** The witnesses in a ground term, which is known from now on. */
    Ancestry ancestry(Term term) {
        if (!(term instanceof Apply apply)) {
            return Ancestry.NONE;
        }
        Ancestry known = ancestries.get(term);
        if (known == null) {
            known = Ancestry.NONE;
            for (Term argument : apply.arguments()) {
                known = known.with(ancestry(argument));
            }
            if (apply.symbol() instanceof Function function) {
                int weight = weight(function, known);
                if (weight > 0) {
                    known = known.with(Ancestry.of(
                            ancestries.size(),
                            weight + known.surcharge(),
                            problem.isClosing(problem.schemes.sidesMeetingIn(function))));
                }
                applications.computeIfAbsent(function, any -> new ArrayList<>()).add(apply);
                numbers.put(apply, numbers.size());
                unseen.add(apply);
            }
            ancestries.put(term, known);
        }
        return known;
    }

    /** The processes of which the goal is to be shown weigh nothing. */
    int weightOfWitness(NamedBinder some, Ancestry ofArguments) {
        boolean isSubject = problem.isOfGoal(some.name()) && ofArguments.cost() == 0;
        return isSubject ? 0 : problem.isCentral(some.name()) ? Costs.WITNESS : Costs.SIDE_WITNESS;
    }

    private int weight(Function function, Ancestry ofArguments) {
        NamedBinder some = problem.schemes.witnessedBy(function);
        if (some != null) {
            return weightOfWitness(some, ofArguments);
        }
        int sets = problem.schemes.sidesMeetingIn(function).size();
        if (sets > 0) {
            return Costs.ofOverlap(sets);
        }
        boolean isGiven = function.parameters().isEmpty()
                || (ofArguments.cost() == 0 && !function.parameters().contains(Sort.PID));
        return function.result() == Sort.PID && !isGiven ? Costs.WITNESS : 0;
    }
}
