package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Proves small formulas about orders and sums, by case splits and Fourier-Motzkin elimination. Applied functions and
 * binders are unknowns. Every sort is treated as the integers, into which any finite part of it can be embedded.
 */
public final class LinearArithmeticProver {
    private static final int MOST_WORK = 400_000;
    private static final int SMALL = 80;
    private static final int MOST_OPENED = 5;
    private static final int MOST_ROWS = 200;
    private static final Term ONE = Terms.integer(1);

    /** A sum that is at least 0, as the factor of each unknown. The constant is the factor of {@code ONE}. */
    private record Row(Map<Term, Long> factors) {
        static Row of(Term unknown, long factor) {
            return new Row(Map.of(unknown, factor));
        }

        long factor(Term unknown) {
            return factors.getOrDefault(unknown, 0L);
        }

        Row plus(long times, Row other) {
            Map<Term, Long> sum = new LinkedHashMap<>(factors);
            other.factors.forEach(
                    (unknown, factor) -> sum.merge(unknown, Math.multiplyExact(times, factor), Math::addExact));
            sum.values().removeIf(factor -> factor == 0);
            return new Row(sum);
        }

        Row times(long factor) {
            return new Row(Map.of()).plus(factor, this);
        }

        /** That the sum is positive. */
        Row strict() {
            return plus(-1, of(ONE, 1));
        }
    }

    private final Map<List<Object>, Var> boundNames = new HashMap<>();
    private final Map<Term, Term> canonical = new HashMap<>();
    private final Map<Term, Integer> heights = new HashMap<>();
    private int splits;

    /** Choices up to this height are unknowns, and not split. */
    private int opaque;

    private LinearArithmeticProver() {}

    /** Whether the premise is found to imply the conclusion. False says nothing. */
    public static boolean follows(Term premise, Term conclusion) {
        try {
            return new LinearArithmeticProver().refutes(Terms.and(premise, Terms.not(conclusion)));
        } catch (ArithmeticException tooLarge) {
            return false;
        }
    }

    /** What is known of the quotients in the term. */
    public static Term quotients(Term term) {
        List<Term> facts = new ArrayList<>();
        for (Term part : SubtermRewriting.find(term, each -> SubtermRewriting.is(Operator.DIV, each))) {
            Term dividend = ((Apply) part).argument(0);
            Term divisor = ((Apply) part).argument(1);
            Term remainder = Terms.sub(dividend, Terms.mul(divisor, part));
            Term zero = Terms.integer(0);
            facts.add(Terms.implies(
                    Terms.le(zero, dividend),
                    Terms.and(Terms.le(zero, part), Terms.le(zero, remainder), Terms.lt(remainder, divisor))));
        }
        return Terms.and(facts);
    }

    /** The term without the conditions that the premise decides. */
    static Term simplified(Term premise, Term term) {
        Term result = term;
        for (Term atom : SubtermRewriting.find(term, SubtermRewriting::isAtom)) {
            if (follows(premise, atom)) {
                result = SubtermRewriting.assuming(result, atom, true);
            } else if (follows(premise, Terms.not(atom))) {
                result = SubtermRewriting.assuming(result, atom, false);
            }
        }
        return result;
    }

    /** What a fold compares may be made of many choices that do not matter, so the outer ones are tried alone first. */
    private boolean refutes(Term formula) {
        int[] size = {0};
        Rewriting.visit(formula, part -> size[0]++);
        for (int opened = 0; ; opened++) {
            opaque = size[0] < SMALL || opened > MOST_OPENED ? 0 : Math.max(0, height(formula) - opened);
            splits = MOST_WORK / size[0];
            if (refutes(formula, List.of(), List.of())) {
                return true;
            }
            if (opaque == 0) {
                return false;
            }
        }
    }

    /** How deeply choices between values are nested in it. */
    private int height(Term term) {
        Integer known = heights.get(term);
        if (known == null) {
            List<Term> parts = term instanceof Apply apply
                    ? apply.arguments()
                    : term instanceof Bind bind ? List.of(bind.body()) : List.of();
            known = parts.stream().mapToInt(this::height).max().orElse(0) + (isChoice(term) ? 1 : 0);
            heights.put(term, known);
        }
        return known;
    }

    private static boolean isChoice(Term term) {
        return term.sort() != Sort.BOOL && SubtermRewriting.is(Operator.ITE, term);
    }

    private boolean refutes(Term formula, List<Row> rows, List<Row> nonZero) {
        if (formula.equals(Literal.FALSE)
                || isInfeasible(rows)
                || nonZero.stream()
                        .anyMatch(row -> isInfeasible(with(rows, row.strict()))
                                && isInfeasible(with(rows, row.times(-1).strict())))) {
            return true;
        }
        if (formula.equals(Literal.TRUE) || splits-- <= 0) {
            return false;
        }
        Term atom = next(formula);
        Term yes = SubtermRewriting.assuming(formula, atom, true);
        Term no = SubtermRewriting.assuming(formula, atom, false);
        Row row = atom instanceof Apply apply && apply.symbol() instanceof Operator
                ? row(apply.argument(1)).plus(-1, row(apply.argument(0)))
                : row(atom);
        if (SubtermRewriting.is(Operator.EQ, atom)) {
            return refutes(no, rows, with(nonZero, row)) && refutes(yes, with(with(rows, row), row.times(-1)), nonZero);
        }
        Row holds = SubtermRewriting.is(Operator.LT, atom) ? row.strict() : row;
        return refutes(yes, with(rows, holds), nonZero)
                && refutes(no, with(rows, holds.times(-1).strict()), nonZero);
    }

    /** An atom without a condition in it; a conjunct if possible, since one of its cases ends at once. */
    private Term next(Term formula) {
        List<Term> conjuncts = formula.operands(Operator.AND);
        for (Term conjunct : conjuncts) {
            Term atom = conjunct.operands(Operator.NOT).get(0);
            if (SubtermRewriting.isAtom(atom) && innermost(atom).equals(atom)) {
                return atom;
            }
        }
        return innermost(conjuncts.get(conjuncts.size() - 1));
    }

    private Term innermost(Term formula) {
        if (opaque > 0 && SubtermRewriting.isAtom(formula)) {
            List<Term> open = SubtermRewriting.find(formula, part -> isChoice(part) && height(part) > opaque);
            return open.stream()
                    .min(Comparator.comparingInt(this::height))
                    .map(choice -> innermost(((Apply) choice).argument(0)))
                    .orElse(formula);
        }
        List<Term> inside =
                SubtermRewriting.find(formula, part -> !part.equals(formula) && SubtermRewriting.isAtom(part));
        return inside.isEmpty() ? formula : innermost(inside.get(0));
    }

    private Row row(Term term) {
        if (term instanceof Literal literal) {
            return Row.of(ONE, literal.value());
        }
        if (term instanceof Apply apply) {
            if (apply.is(Shape.Kind.CONSTANT)) {
                return Row.of(ONE, ((Shape) apply.symbol()).index());
            }
            if (apply.is(Operator.MUL)) {
                return row(apply.argument(1)).times(((Literal) apply.argument(0)).value());
            }
            if (apply.is(Operator.ADD)) {
                return apply.arguments().stream()
                        .map(this::row)
                        .reduce((a, b) -> a.plus(1, b))
                        .orElseThrow();
            }
        }
        return Row.of(canonical.computeIfAbsent(term, this::withCanonicalNames), 1);
    }

    /** Names each bound variable by the number of binders below it. */
    private Term withCanonicalNames(Term term) {
        return Rewriting.rewrite(term, part -> {
            if (!(part instanceof Bind bind)) {
                return part;
            }
            int[] below = {0};
            Rewriting.visit(bind.body(), inner -> below[0] += inner instanceof Bind ? 1 : 0);
            List<Var> names = new ArrayList<>();
            for (Var variable : bind.variables()) {
                names.add(boundNames.computeIfAbsent(
                        List.of(below[0], names.size(), variable.sort()), key -> variable.renewed()));
            }
            return Terms.rebind(bind.binder(), names, Rewriting.instantiate(bind, names));
        });
    }

    private static List<Row> with(List<Row> rows, Row row) {
        List<Row> more = new ArrayList<>(rows);
        more.add(row);
        return more;
    }

    private static boolean isInfeasible(Collection<Row> rows) {
        Term unknown = null;
        for (Row row : rows) {
            if (row.factors.size() == 1 && row.factor(ONE) < 0) {
                return true;
            }
            for (Term each : row.factors.keySet()) {
                unknown = each.equals(ONE) ? unknown : each;
            }
        }
        if (unknown == null || rows.size() > MOST_ROWS) {
            return false;
        }
        Set<Row> rest = new LinkedHashSet<>();
        for (Row lower : rows) {
            long factor = lower.factor(unknown);
            if (factor == 0) {
                rest.add(lower);
            } else if (factor > 0) {
                for (Row upper : rows) {
                    if (upper.factor(unknown) < 0) {
                        rest.add(upper.times(factor).plus(Math.negateExact(upper.factor(unknown)), lower));
                    }
                }
            }
        }
        return isInfeasible(rest);
    }
}
