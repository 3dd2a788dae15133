package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Takes terms apart, and replaces their parts without capturing variables. */
public final class SubtermRewriting {
    private SubtermRewriting() {}

    /** Replaces each occurrence of the part whose variables are not bound around it. */
    public static Term replace(Term term, Term part, Term by) {
        return term.free().containsAll(part.free())
                ? replace(term, by.free(), each -> each.equals(part) ? by : each)
                : term;
    }

    /**
     * Applies the rule to each part, innermost first.
     *
     * @param incoming the free variables that the rule may introduce
     */
    static Term replace(Term term, Set<Var> incoming, UnaryOperator<Term> rule) {
        return replace(term, incoming, rule, new HashMap<>());
    }

    private static Term replace(Term term, Set<Var> incoming, UnaryOperator<Term> rule, Map<Term, Term> done) {
        Term known = done.get(term);
        if (known != null) {
            return known;
        }
        Term rebuilt = term;
        if (term instanceof Apply apply) {
            List<Term> arguments = new ArrayList<>();
            apply.arguments().forEach(each -> arguments.add(replace(each, incoming, rule, done)));
            rebuilt = arguments.equals(apply.arguments()) ? term : Terms.rebuild(apply.symbol(), arguments);
        } else if (term instanceof Bind bind) {
            List<Var> apart = bind.variables().stream()
                    .map(each -> incoming.contains(each) ? each.renewed() : each)
                    .toList();
            Term body = apart.equals(bind.variables()) ? bind.body() : Rewriting.instantiate(bind, apart);
            Term changed = replace(body, incoming, rule, done);
            rebuilt = changed.equals(body) ? term : Terms.rebind(bind.binder(), apart, changed);
        }
        Term result = rule.apply(rebuilt);
        done.put(term, result);
        return result;
    }

    /** The parts that pass the test and use no variable that is bound around them, outermost first. */
    static List<Term> find(Term term, Predicate<Term> test) {
        List<Term> found = new ArrayList<>();
        Rewriting.visit(term, part -> {
            if (term.free().containsAll(part.free()) && test.test(part)) {
                found.add(part);
            }
        });
        return found;
    }

    static boolean is(Operator operator, Term term) {
        return term instanceof Apply apply && apply.is(operator);
    }

    /** Whether it is a formula that is not made of other formulas by a connective. */
    static boolean isAtom(Term term) {
        return term.sort() == Sort.BOOL
                && !(term instanceof Literal)
                && !(term instanceof Apply apply
                        && apply.symbol() instanceof Operator
                        && apply.argument(0).sort() == Sort.BOOL);
    }

    /** The term where the formula is known to have this value. */
    static Term assuming(Term term, Term formula, boolean value) {
        Term opposite = Terms.not(formula);
        return Rewriting.rewrite(
                term,
                part -> part.equals(formula) ? Literal.of(value) : part.equals(opposite) ? Literal.of(!value) : part);
    }

    /** What the unknown equals if the formula holds, in terms free of these variables; null if that is not evident. */
    static @Nullable Term solve(Term formula, Term unknown, Collection<Var> without) {
        if (formula.equals(unknown) || (unknown.sort() == Sort.BOOL && formula.equals(Terms.not(unknown)))) {
            return Literal.of(formula.equals(unknown));
        }
        if (!(formula instanceof Apply equation)
                || !equation.is(Operator.EQ)
                || !equation.argument(0).sort().equals(unknown.sort())) {
            return null;
        }
        for (int side = 0; side < 2; side++) {
            Term here = equation.argument(side);
            Term there = equation.argument(1 - side);
            Term solution = unknown.sort() == Sort.INT
                    ? Terms.add(there, Terms.sub(unknown, here))
                    : here.equals(unknown) ? there : unknown;
            if (Collections.disjoint(solution.free(), without)) {
                return solution;
            }
        }
        return null;
    }

    /** Uses that positions lie in 0..n-1 and name their processes. */
    public static Term withPositions(Term term) {
        return Rewriting.rewrite(term, part -> {
            if (part instanceof Apply apply) {
                for (Term argument : apply.arguments()) {
                    if (argument instanceof Apply position && position.is(Function.POSITION)) {
                        List<Term> facts = List.of(Terms.le(Terms.integer(0), position), Terms.lt(position, Terms.n()));
                        if (apply.is(Function.IN_TURN)) {
                            return position.argument(0);
                        }
                        if (part.sort() == Sort.BOOL && (facts.contains(part) || facts.contains(Terms.not(part)))) {
                            return Literal.of(facts.contains(part));
                        }
                    }
                }
            }
            return part;
        });
    }

    /** The substitution of the values for the variables, in order. */
    public static Map<Var, Term> binding(List<Var> variables, List<? extends Term> values) {
        Map<Var, Term> binding = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            binding.put(variables.get(i), values.get(i));
        }
        return binding;
    }

    /** The value behind a null reference, which no code can observe. */
    public static Term arbitrary(Sort sort) {
        return sort == Sort.BOOL ? Literal.FALSE : Terms.get(Terms.none(new Sort.Option(sort)));
    }
}
