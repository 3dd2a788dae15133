package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Some processes, each with a value.
 *
 * @param process the variable that the other two speak of
 * @param holds whether the process is one of them
 * @param value its value
 */
public record Holders(Var process, Term holds, Term value) {
    /** Whether q is one of them. */
    public Term holds(Term q) {
        return Rewriting.substitute(holds, process, q);
    }

    /** The value of q. */
    public Term value(Term q) {
        return Rewriting.substitute(value, process, q);
    }

    /** The same with other free variables replaced. */
    public Holders with(Map<Var, Term> arguments) {
        Var fresh = process.renewed();
        Map<Var, Term> all = new HashMap<>(arguments);
        all.put(process, fresh);
        return new Holders(fresh, Rewriting.substitute(holds, all), Rewriting.substitute(value, all));
    }

    /**
     * The holders whose values the term counts, if it is exactly
     * {@code |{p : holds(p) && !exists q. #(q) < #(p) && holds(q) && value(p) = value(q)}|}.
     *
     * @param canonical gives one term for all that differ in their bound variables only
     */
    public static Optional<Holders> counted(Term term, UnaryOperator<Term> canonical) {
        if (!(term instanceof Bind count) || !count.is(Binder.COUNT)) {
            return Optional.empty();
        }
        for (Term part : conjuncts(count.body())) {
            if (part instanceof Apply not
                    && not.is(Operator.NOT)
                    && not.argument(0) instanceof Bind earlier
                    && earlier.is(Binder.EXISTS)
                    && earlier.variables().size() == 1
                    && earlier.variable().sort() == Sort.PID
                    && !count.body().free().contains(earlier.variable())) {
                List<Term> rest = new ArrayList<>(conjuncts(count.body()));
                rest.remove(part);
                Optional<Holders> found = candidates(count.variable(), Terms.and(rest), earlier).stream()
                        .filter(each -> same(each.earlier(earlier.variable()), earlier.body(), canonical))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** No equation is left of a value that all have in common. */
    private static List<Holders> candidates(Var p, Term holds, Bind earlier) {
        Stream<Term> sides = conjuncts(earlier.body()).stream()
                .filter(part -> part instanceof Apply equation && equation.is(Operator.EQ))
                .flatMap(equation -> ((Apply) equation).arguments().stream())
                .filter(side -> !side.free().contains(earlier.variable()));
        return Stream.concat(sides, Stream.of(Literal.TRUE))
                .map(value -> new Holders(p, holds, value))
                .toList();
    }

    /** That q comes before the process and holds its value. */
    private Term earlier(Var q) {
        Term before = Terms.lt(Terms.apply(Function.NUMBER, q), Terms.apply(Function.NUMBER, process));
        return Terms.and(before, holds(q), Terms.eq(value, value(q)));
    }

    private static boolean same(Term one, Term other, UnaryOperator<Term> canonical) {
        return parts(one, canonical).equals(parts(other, canonical));
    }

    /** An equation counts as the set of its sides. */
    private static Set<Set<Term>> parts(Term formula, UnaryOperator<Term> canonical) {
        return conjuncts(formula).stream()
                .map(part -> Set.copyOf(canonical.apply(part).operands(Operator.EQ)))
                .collect(Collectors.toSet());
    }

    private static List<Term> conjuncts(Term formula) {
        if (formula instanceof Apply all && all.is(Operator.AND)) {
            return all.arguments();
        }
        return formula == Literal.TRUE ? List.of() : List.of(formula);
    }
}
