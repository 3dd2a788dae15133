package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.IntComparison;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/** Truth values and integers, which bytecode does not tell apart. */
public final class Numbers {
    private Numbers() {}

    /** The term of an atom, or null. */
    public static Term term(Val value) {
        return value instanceof Val.Data data && data.datum() instanceof Datum.Atom atom ? atom.term() : null;
    }

    /** The value as an integer; null if it is not one, or only its sign is meaningful. */
    public static Term asInt(Val value) {
        if (value instanceof Val.Cases cases) {
            return cases.signOnly() ? null : ofCases(cases);
        }
        if (value instanceof Val.Distinct distinct) {
            return distinct.count();
        }
        Term term = term(value);
        if (term != null && term.sort() == Sort.BOOL) {
            return Terms.ite(term, Terms.integer(1), Terms.integer(0));
        }
        return term != null && term.sort() == Sort.INT ? term : null;
    }

    private static Term ofCases(Val.Cases cases) {
        Term term = null;
        for (int i = cases.cases().size() - 1; i >= 0; i--) {
            Val.Case each = cases.cases().get(i);
            Term value = Terms.integer(each.value());
            term = term == null ? value : Terms.ite(each.guard(), value, term);
        }
        return term;
    }

    /** The integer as a truth value, if it is built of 0 and 1; else null. */
    public static Term asBool(Term term) {
        if (term.sort() == Sort.BOOL) {
            return term;
        }
        return overLeaves(term, value -> value == 0 || value == 1 ? Literal.of(value == 1) : null);
    }

    /** The value as a truth value, or null. */
    public static Term asBool(Val value) {
        Term term = value instanceof Val.Cases ? asInt(value) : term(value);
        return term == null || term.sort() != Sort.BOOL && term.sort() != Sort.INT ? null : asBool(term);
    }

    /**
     * Applies the function to an integer that is chosen among literals; null if it is not, or the function gives null.
     */
    public static Term overLeaves(Term term, LongFunction<Term> function) {
        return overLeaves(term, function, new IdentityHashMap<>());
    }

    private static Term overLeaves(Term term, LongFunction<Term> function, Map<Term, Term> done) {
        if (term instanceof Literal literal) {
            return function.apply(literal.value());
        }
        if (!(term instanceof Apply apply) || !apply.is(Operator.ITE)) {
            return null;
        }
        if (done.containsKey(term)) {
            return done.get(term);
        }
        Term then = overLeaves(apply.argument(1), function, done);
        Term otherwise = then == null ? null : overLeaves(apply.argument(2), function, done);
        Term result = otherwise == null ? null : Terms.ite(apply.argument(0), then, otherwise);
        done.put(term, result);
        return result;
    }

    /** When the int satisfies the test against a literal: by cases or leaves where it has them, else by comparison. */
    public static Term test(Val value, IntComparison comparison, long literal) {
        LongPredicate test = v -> comparison.holds(v, literal);
        if (value instanceof Val.Cases cases) {
            if (cases.signOnly() && literal != 0) {
                throw new Unreadable("only the sign of compareTo is specified; compare its result with 0");
            }
            return Val.when(cases, test);
        }
        if (value instanceof Val.Distinct distinct) {
            return test(distinct, comparison, Terms.integer(literal));
        }
        if (value instanceof Val.Gathered) {
            throw Gathering.used();
        }
        Term term = term(value);
        if (term == null) {
            throw new Unreadable("a comparison of " + Describe.kind(value) + " with " + literal);
        }
        if (term.sort() == Sort.BOOL) {
            return Terms.ite(term, Literal.of(test.test(1)), Literal.of(test.test(0)));
        }
        Term chosen = term instanceof Literal ? null : overLeaves(term, v -> Literal.of(test.test(v)));
        return chosen != null ? chosen : comparison.of(term, Terms.integer(literal));
    }

    /** When the number of values satisfies the test. */
    public static Term test(Val.Distinct distinct, IntComparison comparison, Term k) {
        Term more = Terms.not(distinct.atMost(k));
        Term less = distinct.atMost(Terms.sub(k, Terms.integer(1)));
        return switch (comparison) {
            case LE -> Terms.not(more);
            case GT -> more;
            case LT -> less;
            case GE -> Terms.not(less);
            case EQ -> Terms.not(Terms.or(more, less));
            case NE -> Terms.or(more, less);
        };
    }

    /** The comparison of two terms as an int. */
    public static Val.Cases comparison(Term a, Term b, boolean signOnly) {
        return comparison(Terms.lt(a, b), Terms.eq(a, b), Terms.lt(b, a), signOnly);
    }

    /** The three outcomes of a comparison as an int. */
    public static Val.Cases comparison(Term less, Term equal, Term greater, boolean signOnly) {
        return new Val.Cases(
                List.of(new Val.Case(less, -1), new Val.Case(equal, 0), new Val.Case(greater, 1)), signOnly);
    }
}
