package dev.earshot.verifier.refute;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lowers the integers of a counterexample toward 0, as long as each formula of the obligation keeps its truth value.
 * Functions that are compared with each other change together.
 */
@NullMarked
public final class IntegerShrinker {
    private static final int TRIALS = 60;

    private final List<Term> formulas;
    private final List<Optional<Boolean>> truths;
    private final List<Set<Object>> groups = new ArrayList<>();
    private Structure smallest;
    private int trials;

    private IntegerShrinker(List<Term> formulas, Structure model) {
        this.formulas = formulas;
        this.truths = formulas.stream().map(each -> truth(each, model)).toList();
        this.smallest = model;
    }

    /** The model with numbers that are easier to read. */
    public static Structure in(Structure model, ProofObligation obligation) {
        return in(
                model,
                obligation.alternatives().stream()
                        .flatMap(each -> Stream.concat(Stream.of(each.goal()), each.hypotheses().stream()))
                        .map(Labelled::formula)
                        .distinct()
                        .toList());
    }

    /** The model of a counterexample to the sequent, with numbers that are easier to read. */
    public static Structure in(Structure model, Sequent sequent) {
        return in(
                model,
                Stream.concat(Stream.of(sequent.goal()), sequent.hypotheses().stream())
                        .map(Labelled::formula)
                        .distinct()
                        .toList());
    }

    static Structure in(Structure model, List<Term> formulas) {
        IntegerShrinker search = new IntegerShrinker(formulas, model);
        formulas.forEach(formula -> Rewriting.visit(formula, search::group));
        search.groups.forEach(group ->
                search.lower(model.functions().stream().filter(group::contains).toList()));
        return search.smallest;
    }

    private void group(Term term) {
        if (term instanceof Apply test && (test.is(Operator.EQ) || test.is(Operator.LT) || test.is(Operator.LE))) {
            Set<Object> compared = new LinkedHashSet<>();
            Set<Term> seen = new LinkedHashSet<>();
            test.arguments().forEach(side -> collect(side, seen, compared));
            List<Set<Object>> joined = groups.stream()
                    .filter(group -> !Collections.disjoint(group, compared))
                    .toList();
            groups.removeAll(joined);
            joined.forEach(compared::addAll);
            if (!compared.isEmpty()) {
                groups.add(compared);
            }
        }
    }

    private static void collect(Term term, Set<Term> seen, Set<Object> symbols) {
        if (!term.sort().equals(Sort.INT) || !seen.add(term)) {
            return;
        }
        if (term instanceof Var) {
            symbols.add(term);
        } else if (term instanceof Apply apply) {
            if (!(apply.symbol() instanceof Function function)) {
                apply.arguments().forEach(each -> collect(each, seen, symbols));
            } else if (function.equals(Vocabulary.PHASE)
                    || !(function.role() == Role.PARAMETER
                            || function.role() == Role.RING
                            || function.equals(Function.NUMBER)
                            || function.equals(Function.N))) {
                symbols.add(function);
            }
        }
    }

    private void lower(List<Function> group) {
        List<Long> all = numbers(group);
        if (all.isEmpty()
                || (all.get(0) == 0 && all.get(all.size() - 1) == all.size() - 1)
                || tried(group, all::indexOf)) {
            return;
        }
        for (long number : all) {
            long fall = number - (number == all.get(0) ? 0 : 1);
            if (fall > 0 && tried(group, each -> each >= number ? each - fall : each)) {
                break;
            }
        }
        for (long number : numbers(group)) {
            long to = 0;
            while (to < (number < 0 ? all.size() + 1 : Math.min(number, all.size())) && !moved(group, number, to)) {
                to++;
            }
        }
    }

    private boolean moved(List<Function> group, long from, long to) {
        return tried(group, each -> each == from ? to : each);
    }

    private List<Long> numbers(List<Function> group) {
        return group.stream()
                .flatMap(function -> smallest.table(function).values().stream())
                .map(value -> ((Value.Int) value).value())
                .distinct()
                .sorted()
                .toList();
    }

    /** Keeps the change if no formula notices it. */
    private boolean tried(List<Function> group, LongUnaryOperator change) {
        // quantifiers range over the domain, and would overlook a number outside it
        if (trials++ >= TRIALS
                || !numbers(group).stream()
                        .allMatch(number -> change.applyAsLong(number) == number
                                || smallest.domain(Sort.INT).contains(new Value.Int(change.applyAsLong(number))))) {
            return false;
        }
        Structure.Builder builder = smallest.toBuilder();
        group.forEach(function -> smallest.table(function)
                .forEach((at, value) ->
                        builder.set(function, at, new Value.Int(change.applyAsLong(((Value.Int) value).value())))));
        if (group.contains(Vocabulary.PHASE)) {
            moveCoordinators(change, builder);
        }
        Structure changed = builder.build();
        for (int i = 0; i < formulas.size(); i++) {
            if (!truth(formulas.get(i), changed).equals(truths.get(i))) {
                return false;
            }
        }
        smallest = changed;
        return true;
    }

    private void moveCoordinators(LongUnaryOperator change, Structure.Builder builder) {
        long phase = ((Value.Int) Evaluator.evaluate(Vocabulary.phase(), smallest)).value();
        long fall = phase - change.applyAsLong(phase);
        smallest.table(Vocabulary.COORDINATOR).keySet().forEach(at -> {
            long number = ((Value.Int) at.get(0)).value();
            if (number >= 0) {
                smallest.valueOf(Vocabulary.COORDINATOR, List.of(new Value.Int(number + fall)))
                        .ifPresent(who -> builder.set(Vocabulary.COORDINATOR, at, who));
            }
        });
    }

    /** Empty if the structure lacks a value that the formula needs. */
    private static Optional<Boolean> truth(Term formula, Structure structure) {
        try {
            return Optional.of(Evaluator.holds(formula, structure));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
