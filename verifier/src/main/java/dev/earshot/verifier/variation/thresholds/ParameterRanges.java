package dev.earshot.verifier.variation.thresholds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The values among which a condition is derived. A stated constraint is kept if it only gives ranges, as {@code 1 <= q <= n}
 * does, or has no parameter. The others are what the derived condition replaces. A parameter is from 0 to n, unless a kept
 * constraint bounds it on that side, or puts it beyond that bound, as {@code tries >= 30} does.
 */
final class ParameterRanges {
    private static final int SMALLER = 0;
    private static final int LARGER = 1;

    /** The names of the stated constraints that stay. */
    final List<String> kept = new ArrayList<>();

    /** The names of the others. */
    final List<String> replaced = new ArrayList<>();

    /** The bounds that the kept constraints lack. */
    final List<Inequality> added = new ArrayList<>();

    private final List<Function> parameters;
    private final List<Term> conjuncts = new ArrayList<>();

    ParameterRanges(RoundSystem system) {
        this.parameters = system.parameters();
        for (GuidedClaim constraint : system.constraints()) {
            Term formula = constraint.at().get(0).formula();
            List<Term> parts = formula.operands(Operator.AND);
            if (Rewriting.functions(formula).stream().anyMatch(it -> it.role() != Role.PARAMETER)) {
                // it says what is given of the initial state, and stays in force
                if (parametersIn(formula) > 0) {
                    kept.add(constraint.name());
                }
                continue;
            }
            if (parts.stream().allMatch(part -> parametersIn(part) == 0 || isBound(part))) {
                kept.add(constraint.name());
                conjuncts.addAll(parts);
            } else {
                replaced.add(constraint.name());
            }
        }
        int smallest = IntStream.rangeClosed(1, ConditionForm.LARGEST_FIRST_GROUP)
                .filter(this::allowsGroup)
                .findFirst()
                .orElse(1);
        for (int i = 0; i < parameters.size(); i++) {
            OptionalLong least = stated(i, LARGER, smallest).max();
            OptionalLong most =
                    stated(i, SMALLER, ConditionForm.LARGEST_FIRST_GROUP).min();
            if (least.isEmpty() && most.orElse(0) >= 0) {
                added.add(bound(i, 1, 0));
            }
            if (most.isEmpty() && least.orElse(0) <= smallest) {
                added.add(bound(i, -1, 1));
            }
        }
    }

    private long parametersIn(Term term) {
        return Rewriting.functions(term).stream().filter(parameters::contains).count();
    }

    /** Whether it compares one parameter with a constant, or with n plus a constant. */
    private boolean isBound(Term part) {
        return part instanceof Apply comparison
                && (comparison.is(Operator.LE) || comparison.is(Operator.LT))
                && parametersIn(part) == 1
                && comparison.arguments().stream().allMatch(ParameterRanges::isShiftedSymbol);
    }

    private static boolean isShiftedSymbol(Term side) {
        List<Term> summands = side instanceof Apply sum && sum.is(Operator.ADD) ? sum.arguments() : List.of(side);
        List<Term> symbols =
                summands.stream().filter(it -> !(it instanceof Literal)).toList();
        return symbols.size() <= 1 && symbols.stream().allMatch(it -> it instanceof Apply apply && apply.arity() == 0);
    }

    /**
     * The inclusive bounds that the kept constraints put on a parameter among n processes.
     *
     * @param side that of the comparisons on which the parameter stands
     */
    private LongStream stated(int parameter, int side, int n) {
        return conjuncts.stream()
                .filter(this::isBound)
                .map(Apply.class::cast)
                .filter(it -> Rewriting.functions(it.argument(side)).contains(parameters.get(parameter)))
                .mapToLong(it -> {
                    long slack = atZero(it.argument(LARGER), n)
                            - atZero(it.argument(SMALLER), n)
                            - (it.is(Operator.LT) ? 1 : 0);
                    return side == SMALLER ? slack : -slack;
                });
    }

    private long atZero(Term side, int n) {
        Structure.Builder values = Structure.of(n);
        parameters.forEach(parameter -> values.set(parameter, new Value.Int(0)));
        return ((Value.Int) Evaluator.evaluate(side, values.build())).value();
    }

    private Inequality bound(int parameter, int factor, int factorOfN) {
        return new Inequality(
                IntStream.rangeClosed(0, parameters.size())
                        .mapToObj(i -> i == parameter ? factor : i == parameters.size() ? factorOfN : 0)
                        .toList(),
                0);
    }

    /** Whether the kept constraints without a parameter allow so many processes. */
    boolean allowsGroup(int n) {
        List<Term> ofGroup =
                conjuncts.stream().filter(it -> parametersIn(it) == 0).toList();
        return Evaluator.holds(Terms.and(ofGroup), Structure.of(n).build());
    }

    /** The least value of a parameter among n processes; {@link Integer#MIN_VALUE} if it has no bound. */
    long least(int parameter, int n) {
        return stated(parameter, LARGER, n)
                .max()
                .orElse(added.contains(bound(parameter, 1, 0)) ? 0 : Integer.MIN_VALUE);
    }

    /** The greatest value of a parameter among n processes; {@link Integer#MAX_VALUE} if it has no bound. */
    long most(int parameter, int n) {
        return stated(parameter, SMALLER, n)
                .min()
                .orElse(added.contains(bound(parameter, -1, 1)) ? n : Integer.MAX_VALUE);
    }
}
