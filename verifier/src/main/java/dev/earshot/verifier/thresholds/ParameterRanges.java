package dev.earshot.verifier.thresholds;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The values among which a condition is derived. A stated constraint is kept if it only gives ranges, as {@code 1 <= q <= n}
 * does, or has no parameter. The others are what the derived condition replaces. A parameter is from 0 to n, unless a kept
 * constraint bounds it on that side.
 */
final class ParameterRanges {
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
        for (int i = 0; i < parameters.size(); i++) {
            if (!isBounded(parameters.get(i), 1)) {
                added.add(bound(i, 1, 0));
            }
            if (!isBounded(parameters.get(i), 0)) {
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

    /** @param side 0 if the parameter is to be the smaller side of a comparison, and 1 for the larger */
    private boolean isBounded(Function parameter, int side) {
        return conjuncts.stream()
                .filter(this::isBound)
                .anyMatch(it -> Rewriting.functions(((Apply) it).argument(side)).contains(parameter));
    }

    private Inequality bound(int parameter, int factor, int factorOfN) {
        return new Inequality(
                IntStream.rangeClosed(0, parameters.size())
                        .mapToObj(i -> i == parameter ? factor : i == parameters.size() ? factorOfN : 0)
                        .toList(),
                0);
    }

    /** Whether the kept constraints allow the point. */
    boolean allows(int[] point) {
        Structure.Builder values = Structure.of(point[parameters.size()]);
        for (int i = 0; i < parameters.size(); i++) {
            values.set(parameters.get(i), new Value.Int(point[i]));
        }
        return Evaluator.holds(Terms.and(conjuncts), values.build());
    }
}
