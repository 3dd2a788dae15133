package dev.earshot.verifier.prove.reduction.derivation;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the applications of the rule Count that may show a comparison of sizes. */
final class CountRuleSearch {
    /** A larger constant is not taken for a number of processes that the clause names. */
    private static final int MOST_POINTS = 4;

    private final Kernel kernel;
    private final KernelDefinitions definitions;
    private int witnesses;

    CountRuleSearch(Kernel kernel, KernelDefinitions definitions) {
        this.kernel = kernel;
        this.definitions = definitions;
    }

    /** The integers that are all at least 0 exactly if the comparison holds; none for any other term. */
    static List<Term> slacks(Term term) {
        if (!(term instanceof Apply test)
                || test.arity() != 2
                || test.argument(0).sort() != Sort.INT) {
            return List.of();
        }
        Term left = test.argument(0);
        Term right = test.argument(1);
        if (test.is(Operator.EQ)) {
            return List.of(sub(right, left), sub(left, right));
        }
        if (test.is(Operator.LT)) {
            return List.of(sub(sub(right, left), integer(1)));
        }
        return test.is(Operator.LE) ? List.of(sub(right, left)) : List.of();
    }

    /**
     * Adds facts by which the comparison holds unless some processes break it.
     *
     * @param named the processes for which a constant in the comparison may stand
     * @param wanted how many different processes are to break it together
     * @return tuples of that many processes
     */
    List<List<Term>> exceptions(Term comparison, List<Term> named, int wanted, List<DerivedFact> known) {
        List<List<Term>> exceptions = new ArrayList<>();
        for (Term slack : slacks(comparison)) {
            long constant = slack.operands(Operator.ADD).stream()
                    .mapToLong(it -> it instanceof Literal literal ? literal.value() : 0)
                    .sum();
            if (constant < -MOST_POINTS || constant > MOST_POINTS) {
                continue;
            }
            Term sum = definitions.unfolded(sub(slack, integer(constant)), known);
            if (!Kernel.isSum(sum)) {
                continue;
            }
            if (wanted > 1) {
                List<Term> different = new ArrayList<>();
                while (different.size() < wanted) {
                    different.add(exception(sum, 1, different, known));
                }
                exceptions.add(different);
            } else {
                for (List<Term> points : subsets(named, (int) Math.min(Math.abs(constant), named.size()))) {
                    exceptions.add(List.of(exception(sum, Long.signum(constant), points, known)));
                }
            }
        }
        return exceptions;
    }

    private Term exception(Term sum, long weight, List<Term> points, List<DerivedFact> known) {
        Set<Term> free = new LinkedHashSet<>(sum.free());
        points.forEach(point -> free.addAll(point.free()));
        List<Sort> sorts = free.stream().map(Term::sort).toList();
        Term witness = apply(Function.of("counted " + ++witnesses, sorts, Sort.PID, Role.SKOLEM), List.copyOf(free));
        known.add(kernel.count(witness, sum, weight, points));
        return witness;
    }

    private static List<List<Term>> subsets(List<Term> terms, int size) {
        if (size == 0) {
            return List.of(List.of());
        }
        List<List<Term>> subsets = new ArrayList<>();
        for (int i = 0; i < terms.size(); i++) {
            for (List<Term> rest : subsets(terms.subList(0, i), size - 1)) {
                subsets.add(
                        Stream.concat(rest.stream(), Stream.of(terms.get(i))).toList());
            }
        }
        return subsets;
    }
}
