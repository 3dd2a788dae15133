package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The integers and booleans that only carry inputs around. They are values, as those of a type variable are, and are
 * compared with neither counters nor phases.
 */
public final class InputCarryingFields {
    /** The keys of a set or map, or one component of them, which is an argument of a function. */
    private record Key(Function has, int argument) {}

    private final StateAccessPaths parts;
    private final Map<Function, Function> now = new HashMap<>();
    /** The functions and constants that meet in one assignment or comparison; n stands for any arithmetic. */
    private final List<Set<Object>> meetings = new ArrayList<>();

    private final Set<Object> carried = new LinkedHashSet<>();

    private final Set<Object> ordered = new HashSet<>();

    /** @param formulas of the code and the claims */
    InputCarryingFields(RoundSystem system, StateAccessPaths parts, List<Term> formulas) {
        this.parts = parts;
        for (Tense tense : Tense.values()) {
            system.functions().forEach(function -> now.put(tense.of(function), function));
        }
        formulas.forEach(formula -> Rewriting.visit(formula, this::notice));
        system.rounds().stream()
                .flatMap(round -> round.operators().stream())
                .filter(it -> it.function().result() == Sort.INT && it.key().sort() == Sort.INT)
                .forEach(it -> meet(it.function(), it.key()));
        system.initial().input().stream()
                .flatMap(input -> input.functions().stream())
                .forEach(this::follow);
    }

    public boolean contains(Function function) {
        return carried.contains(now.getOrDefault(function, function));
    }

    /** Whether inputs are what a set or map has as this argument of its function. */
    boolean containsKey(Function has, int argument) {
        return carried.contains(new Key(now.getOrDefault(has, has), argument));
    }

    /** Whether it matters which of two inputs is smaller. */
    boolean isOrdered() {
        return carried.stream().anyMatch(it -> it instanceof Function && ordered.contains(it));
    }

    /** The integers that stand in for an input, such as -1 for none. */
    List<Term> sentinels() {
        return carried.stream()
                .filter(Literal.class::isInstance)
                .map(Term.class::cast)
                .filter(it -> it.sort() == Sort.INT)
                .toList();
    }

    /**
     * That the carried integers among these functions have one of a few values. They are only compared, so a step that
     * fails nearly always fails with these, and a solver exhausts them much sooner.
     *
     * @param above how many values there are beyond the largest sentinel
     */
    public Term few(Set<Function> functions, int above) {
        LongSummaryStatistics marks = Stream.concat(Stream.of(Terms.integer(0)), sentinels().stream())
                .mapToLong(it -> ((Literal) it).value())
                .summaryStatistics();
        List<Term> bounds = new ArrayList<>();
        UnaryOperator<Term> isFew = value -> Terms.and(
                Terms.le(Terms.integer(marks.getMin() - 1), value),
                Terms.le(value, Terms.integer(marks.getMax() + above)));
        for (Function each : marks.getMin() < -1 || marks.getMax() > 1 ? Set.<Function>of() : functions) {
            List<Var> at =
                    each.parameters().stream().map(sort -> Var.fresh("p", sort)).toList();
            Term value = Terms.apply(each, List.<Term>copyOf(at));
            if (contains(each) && each.result() == Sort.INT) {
                bounds.add(Terms.forAll(at, isFew.apply(value)));
            }
            IntStream.range(0, at.size())
                    .filter(i -> containsKey(each, i))
                    .forEach(i -> bounds.add(Terms.forAll(at, Terms.implies(value, isFew.apply(at.get(i))))));
        }
        return Terms.and(bounds);
    }

    private void meet(Object one, Term other) {
        Set<Object> met = new LinkedHashSet<>(List.of(one));
        collect(other, met, new HashSet<>());
        meetings.add(met);
    }

    private void notice(Term term) {
        if (term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && parts.isMembership(now.getOrDefault(function, function))) {
            IntStream.range(1, apply.arity())
                    .filter(i -> apply.argument(i).sort() == Sort.INT)
                    .forEach(i -> meet(new Key(now.getOrDefault(function, function), i), apply.argument(i)));
        }
        if (term instanceof Apply apply && PredicateMiner.isComparison(apply)) {
            Set<Object> met = new LinkedHashSet<>();
            Set<Term> seen = new HashSet<>();
            apply.arguments().forEach(side -> collect(side, met, seen));
            meetings.add(met);
            if (!apply.is(Operator.EQ) && apply.arguments().stream().noneMatch(Literal.class::isInstance)) {
                ordered.addAll(met);
            }
        }
    }

    private void collect(Term term, Set<Object> met, Set<Term> seen) {
        if (!seen.add(term)) {
            return;
        }
        if (term instanceof Literal || term instanceof Var) {
            met.add(term);
        } else if (term instanceof Apply apply && apply.symbol() instanceof Function function) {
            met.add(function.role() == Role.PARAMETER ? Function.N : now.getOrDefault(function, function));
        } else if (term instanceof Apply apply && apply.is(Operator.ITE)) {
            apply.arguments().subList(1, 3).forEach(branch -> collect(branch, met, seen));
        } else if (term.sort() == Sort.INT) {
            met.add(Function.N);
            if (term instanceof Apply apply) {
                apply.arguments().forEach(operand -> collect(operand, met, seen));
            }
        }
    }

    private void follow(Function input) {
        Set<Object> reached = new LinkedHashSet<>(List.of(input));
        for (int known = 0; known < reached.size(); ) {
            known = reached.size();
            for (Set<Object> met : meetings) {
                if (met.stream().anyMatch(each -> !(each instanceof Literal) && reached.contains(each))) {
                    reached.addAll(met);
                }
            }
        }
        if (!reached.contains(Function.N)) {
            carried.addAll(reached);
        }
    }
}
