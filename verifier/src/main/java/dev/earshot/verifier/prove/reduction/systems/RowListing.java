package dev.earshot.verifier.prove.reduction.systems;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a count within one row of a grid as a sum over the places of that row. The prover knows the size of a row only if
 * no quantifier chooses it, while the sum holds for any row.
 *
 * <p>For example, {@code |{q : A(q) && position(q)/2 = r}|} counts those of the positions 2r and 2r + 1 that exist and are in A.
 */
@NullMarked
final class RowListing {
    /** The positions i with {@code (i + shift) / width = number}. The shift is not negative, so the quotient is rounded down. */
    private record Row(Term number, long width, long shift) {
        Stream<Term> positions() {
            return LongStream.range(0, width)
                    .mapToObj(column -> Terms.add(Terms.mul(width, number), Terms.integer(column - shift)));
        }
    }

    private RowListing() {}

    /** An equivalent formula without counts in rows that a variable chooses. */
    static Term of(Term formula) {
        return Rewriting.rewrite(
                formula, it -> it instanceof Bind count && count.is(Binder.COUNT) ? listed(count) : it);
    }

    private static Term listed(Bind count) {
        List<Term> conjuncts = count.body().operands(Operator.AND);
        for (Term conjunct : conjuncts) {
            Optional<Row> row = row(conjunct, count.variable());
            if (row.isPresent()) {
                Term rest = Terms.and(
                        conjuncts.stream().filter(it -> !it.equals(conjunct)).toList());
                return Terms.add(row.get()
                        .positions()
                        .map(position -> summand(position, count.variable(), rest))
                        .toArray(Term[]::new));
            }
        }
        return count;
    }

    private static Term summand(Term position, Var process, Term condition) {
        Term isCounted = Terms.and(
                Terms.le(Terms.integer(0), position),
                Terms.lt(position, Terms.n()),
                Rewriting.substitute(condition, process, Terms.apply(Function.IN_TURN, position)));
        return Terms.ite(isCounted, Terms.integer(1), Terms.integer(0));
    }

    private static Optional<Row> row(Term condition, Var process) {
        return condition instanceof Apply equation && equation.is(Operator.EQ)
                ? row(equation.argument(0), equation.argument(1), process)
                        .or(() -> row(equation.argument(1), equation.argument(0), process))
                : Optional.empty();
    }

    private static Optional<Row> row(Term ofProcess, Term number, Var process) {
        return !number.free().isEmpty()
                        && !number.free().contains(process)
                        && ofProcess instanceof Apply quotient
                        && quotient.is(Operator.DIV)
                        && quotient.argument(1) instanceof Literal width
                        && width.value() <= PositionCandidates.LONGEST_ROW
                        && Terms.sub(quotient.argument(0), Terms.apply(Function.POSITION, process))
                                instanceof Literal shift
                        && shift.value() >= 0
                ? Optional.of(new Row(number, width.value(), shift.value()))
                : Optional.empty();
    }
}
