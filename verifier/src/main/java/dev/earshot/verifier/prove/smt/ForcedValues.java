package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The values of fields that a hypothesis equates with a term of n, positions and parameters, as in {@code total = 2 * n + 3}.
 * A search that does not try them finds no structure at all.
 */
@NullMarked
final class ForcedValues {
    /** A term with more values than this counts as having none. */
    private static final int MOST = 256;

    private static final Set<Role> FIELDS = Set.of(Role.INITIAL, Role.STATE, Role.STATE_PRIMED);

    private final Map<Function, Set<Long>> forced = new HashMap<>();
    /** Fields that are equal, as one that a round leaves as it is and its former value. */
    private final List<Map.Entry<Function, Function>> copies = new ArrayList<>();

    private final TermMemo<Set<Long>> known = new TermMemo<>();
    private final int n;
    private final java.util.function.Function<Function, List<Long>> parameters;

    /** @param parameters the values that are tried for a parameter */
    ForcedValues(Sequent sequent, int n, java.util.function.Function<Function, List<Long>> parameters) {
        this.n = n;
        this.parameters = parameters;
        sequent.hypotheses().forEach(it -> collect(it.formula()));
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (Map.Entry<Function, Function> copy : copies) {
                hasGrown |= forced.computeIfAbsent(copy.getKey(), any -> new HashSet<>())
                        .addAll(of(copy.getValue()));
            }
        }
    }

    /** Empty if no hypothesis forces any. */
    Set<Long> of(Function field) {
        return forced.getOrDefault(field, Set.of());
    }

    private void collect(Term fact) {
        if (fact instanceof Bind all && all.is(Binder.FOR_ALL)) {
            collect(all.body());
        } else if (fact instanceof Apply both && both.is(Operator.AND)) {
            both.arguments().forEach(this::collect);
        } else if (fact instanceof Apply equation
                && equation.is(Operator.EQ)
                && equation.argument(0).sort() == Sort.INT) {
            solve(equation.argument(0), equation.argument(1));
            solve(equation.argument(1), equation.argument(0));
        }
    }

    /** An equation has no negative factors, so the field may be one of several summands. */
    private void solve(Term side, Term other) {
        for (Term summand : side instanceof Apply sum && sum.is(Operator.ADD) ? sum.arguments() : List.of(side)) {
            if (summand instanceof Apply use
                    && use.symbol() instanceof Function field
                    && FIELDS.contains(field.role())) {
                forced.computeIfAbsent(field, any -> new HashSet<>())
                        .addAll(combined(values(other), values(Terms.sub(side, summand)), (a, b) -> a - b));
                if (summand.equals(side) && other instanceof Apply copy && copy.symbol() instanceof Function equal) {
                    copies.add(Map.entry(field, equal));
                }
            }
        }
    }

    /** Empty if the term speaks of what changes, or of a number that is too large to search. */
    private Set<Long> values(Term number) {
        return known.of(number, this::compute);
    }

    private Set<Long> compute(Term number) {
        if (number instanceof Literal literal) {
            return isNear(literal.value()) ? Set.of(literal.value()) : Set.of();
        }
        if (number.equals(Terms.n())) {
            return Set.of((long) n);
        }
        if (number instanceof Var || (number instanceof Apply place && place.is(Function.POSITION))) {
            return LongStream.range(0, n).boxed().collect(Collectors.toSet());
        }
        if (!(number instanceof Apply apply)) {
            return Set.of();
        }
        if (apply.symbol() instanceof Function function) {
            return function.role() == Role.PARAMETER && !apply.is(Function.PHASE)
                    ? Set.copyOf(parameters.apply(function))
                    : Set.of();
        }
        if (apply.is(Operator.ITE)) {
            Set<Long> one = values(apply.argument(1));
            Set<Long> other = values(apply.argument(2));
            return one.isEmpty() || other.isEmpty()
                    ? Set.of()
                    : Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
        }
        LongBinaryOperator operator =
                apply.is(Operator.ADD) ? Long::sum : apply.is(Operator.MUL) ? (a, b) -> a * b : (a, b) -> a / b;
        return apply.symbol() instanceof Operator
                ? apply.arguments().stream()
                        .map(this::values)
                        .reduce((left, right) -> combined(left, right, operator))
                        .orElseThrow()
                : Set.of();
    }

    private static Set<Long> combined(Set<Long> left, Set<Long> right, LongBinaryOperator operator) {
        Set<Long> results = left.stream()
                .flatMap(a -> right.stream().map(b -> operator.applyAsLong(a, b)))
                .filter(ForcedValues::isNear)
                .collect(Collectors.toSet());
        return results.size() <= MOST ? results : Set.of();
    }

    private static boolean isNear(long number) {
        return -LargeConstantSubstitutes.FAR < number && number < LargeConstantSubstitutes.FAR;
    }
}
