package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a test of a process's position as intervals, which are the sets whose sizes the prover knows. So
 * {@code i == 2 || i == 3} becomes {@code 2 <= i && i < 4}, and {@code i != 0 && i != 1} becomes {@code 2 <= i}.
 *
 * <p>A test compares one position, or its quotient by a constant, with constants. It can change its result only where
 * the position or the quotient reaches such a constant or the next one, so its results there determine it. No position is negative.
 */
@NullMarked
final class PositionIntervals {
    private PositionIntervals() {}

    /** An equal term in which the tests at the top are intervals, if that makes them simpler. */
    static Term normalised(Apply term) {
        if (term.sort() != Sort.BOOL) {
            return term;
        }
        if (term.is(Operator.EQ) && term.argument(0).sort() instanceof Sort.Enumeration && isOfPosition(term)) {
            return subject(term).map(it -> simplest(term, it)).orElseGet(() -> withoutNames(term));
        }
        if (!term.is(Operator.AND) && !term.is(Operator.OR)) {
            return subject(term).map(it -> simplest(term, it)).orElse(term);
        }
        Map<Term, List<Term>> tests = new LinkedHashMap<>();
        term.arguments()
                .forEach(part -> subject(part)
                        .ifPresent(it -> tests.computeIfAbsent(it, any -> new ArrayList<>())
                                .add(part)));
        List<Term> parts = new ArrayList<>(term.arguments());
        tests.forEach((subject, joined) -> {
            Term test = Terms.rebuild(term.symbol(), joined);
            Term simplest = simplest(test, subject);
            if (!simplest.equals(test)) {
                parts.add(parts.indexOf(joined.get(0)), simplest);
                joined.forEach(it -> parts.remove(parts.lastIndexOf(it)));
            }
        });
        return parts.equals(term.arguments()) ? term : Terms.rebuild(term.symbol(), parts);
    }

    private static boolean isOfPosition(Term term) {
        return Rewriting.functions(term).contains(Function.POSITION)
                && Set.of(Function.POSITION, Function.N).containsAll(Rewriting.functions(term));
    }

    /** Writes "the site of q is EAST" as the tests of the position by which the code assigns that name. */
    private static Term withoutNames(Term test) {
        if (test instanceof Apply equation && equation.is(Operator.EQ)) {
            for (int side = 0; side < 2; side++) {
                Term other = equation.argument(1 - side);
                if (equation.argument(side) instanceof Apply choice
                        && choice.is(Operator.ITE)
                        && other instanceof Apply name
                        && name.is(Shape.Kind.CONSTANT)) {
                    return Terms.ite(
                            choice.argument(0),
                            withoutNames(Terms.eq(choice.argument(1), other)),
                            withoutNames(Terms.eq(choice.argument(2), other)));
                }
            }
        }
        return test;
    }

    /** The one position that the term compares with constants; empty if it depends on anything else. */
    private static Optional<Term> subject(Term term) {
        Set<Term> subjects = new HashSet<>();
        return isTest(term, subjects, new HashSet<>()) ? subjects.stream().findFirst() : Optional.empty();
    }

    private static boolean isTest(Term term, Set<Term> subjects, Set<Term> seen) {
        if (term instanceof Literal || !seen.add(term)) {
            return true;
        }
        if (!(term instanceof Apply apply)) {
            return false;
        }
        if (apply.is(Shape.Kind.CONSTANT)) {
            return true;
        }
        if (apply.is(Function.POSITION)) {
            subjects.add(term);
            return subjects.size() == 1;
        }
        if (apply.is(Operator.DIV)) {
            return apply.argument(0) instanceof Apply divided
                    && divided.is(Function.POSITION)
                    && isTest(divided, subjects, seen);
        }
        if (comparesNumbers(apply) && apply.arguments().stream().noneMatch(Literal.class::isInstance)) {
            return false;
        }
        return apply.symbol() instanceof Operator
                && !apply.is(Operator.ADD)
                && !apply.is(Operator.MUL)
                && apply.arguments().stream().allMatch(it -> isTest(it, subjects, seen));
    }

    private static Term simplest(Term test, Term subject) {
        if (isComparison(test) || test.operands(Operator.AND).stream().allMatch(PositionIntervals::isBound)) {
            return test;
        }
        List<Term> intervals = intervals(test, subject);
        Term union = Terms.or(intervals);
        return intervals.size() <= 1 || comparisons(union) < comparisons(test) ? union : test;
    }

    private static List<Term> intervals(Term test, Term subject) {
        List<Term> intervals = new ArrayList<>();
        long from = -1;
        for (long edge : edges(test)) {
            boolean holds = Rewriting.rewrite(test, it -> it.equals(subject) ? Terms.integer(edge) : it)
                    .equals(Literal.TRUE);
            if (holds && from < 0) {
                from = edge;
            } else if (!holds && from >= 0) {
                intervals.add(
                        edge == from + 1
                                ? Terms.eq(subject, Terms.integer(from))
                                : Terms.and(atLeast(subject, from), Terms.lt(subject, Terms.integer(edge))));
                from = -1;
            }
        }
        if (from >= 0) {
            intervals.add(atLeast(subject, from));
        }
        return intervals;
    }

    /** The positions at which the result may differ from that just before. */
    private static NavigableSet<Long> edges(Term test) {
        Set<Long> constants = new HashSet<>();
        Set<Long> divisors = new HashSet<>(Set.of(1L));
        Rewriting.visit(test, part -> {
            if (part instanceof Literal constant && constant.sort() == Sort.INT && constant.value() >= 0) {
                constants.add(capped(constant));
            } else if (part instanceof Apply quotient && quotient.is(Operator.DIV)) {
                divisors.add(capped((Literal) quotient.argument(1)));
            }
        });
        NavigableSet<Long> edges = new TreeSet<>(Set.of(0L));
        constants.forEach(it -> divisors.forEach(by -> edges.addAll(List.of(it * by, (it + 1) * by))));
        return edges;
    }

    /** A larger constant is above every position too. */
    private static long capped(Literal constant) {
        return Math.min(constant.value(), Integer.MAX_VALUE);
    }

    private static boolean comparesNumbers(Term term) {
        return term instanceof Apply apply
                && (apply.is(Operator.EQ) || apply.is(Operator.LT) || apply.is(Operator.LE))
                && apply.argument(0).sort() == Sort.INT;
    }

    private static Term atLeast(Term subject, long from) {
        return from == 0 ? Literal.TRUE : Terms.le(Terms.integer(from), subject);
    }

    /** Whether it compares the subject itself with a constant, or is the negation of that. */
    private static boolean isComparison(Term test) {
        return test instanceof Apply apply
                && (apply.is(Operator.NOT)
                        ? isComparison(apply.argument(0))
                        : apply.arguments().stream()
                                .allMatch(it -> it.sort() == Sort.INT
                                        && !(it instanceof Apply inner && inner.is(Operator.ITE))));
    }

    private static boolean isBound(Term test) {
        return isComparison(test) && test instanceof Apply apply && (apply.is(Operator.LT) || apply.is(Operator.LE));
    }

    private static int comparisons(Term test) {
        Set<Term> found = new HashSet<>();
        Rewriting.visit(test, part -> {
            if (comparesNumbers(part)) {
                found.add(part);
            }
        });
        return found.size();
    }
}
