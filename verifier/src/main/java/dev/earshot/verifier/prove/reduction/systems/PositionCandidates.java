package dev.earshot.verifier.prove.reduction.systems;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses processes that a proof about positions needs, and that no term names: the ends of the group, the borders of
 * subgroups, and the members of the first row of a grid and of the rows of witnesses.
 */
@NullMarked
public final class PositionCandidates {
    /** The members of a longer row are not offered. */
    static final int LONGEST_ROW = 16;

    private PositionCandidates() {}

    /** An equivalent sequent, in whose goal each closed quantifier over a process also speaks of each candidate, and {@linkplain RowListing rows are listed}. */
    public static Sequent inGoal(Sequent sequent) {
        Term goal = Rewriting.rewrite(RowListing.of(sequent.goal().formula()), it -> {
            if (!(it instanceof Bind bind)
                    || bind.is(Binder.COUNT)
                    || !bind.free().isEmpty()
                    || !bind.variables().stream().map(Var::sort).toList().equals(List.of(Sort.PID))) {
                return it;
            }
            List<Term> cases = new ArrayList<>(List.of(bind));
            in(bind, List.of()).forEach(process -> cases.add(Rewriting.instantiate(bind, List.of(process))));
            return bind.is(Binder.EXISTS) ? Terms.or(cases) : Terms.and(cases);
        });
        return sequent.withGoal(sequent.goal().label(), goal);
    }

    /** @param witnesses constants of the formula that stand for processes or for the numbers of rows */
    static List<Term> in(Term formula, List<Term> witnesses) {
        Set<Term> positions = new LinkedHashSet<>(List.of(Terms.integer(0), Terms.sub(Terms.n(), Terms.integer(1))));
        Rewriting.visit(formula, it -> positions.addAll(candidates(it, witnesses)));
        return positions.stream().map(it -> Terms.apply(Function.IN_TURN, it)).toList();
    }

    private static List<Term> candidates(Term term, List<Term> witnesses) {
        if (!(term instanceof Apply apply) || term.free().isEmpty()) {
            return List.of();
        }
        if (apply.is(Operator.DIV) && apply.argument(1) instanceof Literal width && width.value() <= LONGEST_ROW) {
            return Stream.concat(Stream.of(Terms.integer(0)), witnesses.stream().flatMap(it -> row(it, width)))
                    .flatMap(row -> IntStream.range(0, (int) width.value())
                            .mapToObj(column -> Terms.add(Terms.mul(width, row), Terms.integer(column))))
                    .toList();
        }
        if (!(apply.is(Operator.LT) || apply.is(Operator.LE) || apply.is(Operator.EQ))
                || apply.argument(0).sort() != Sort.INT) {
            return List.of();
        }
        Term difference = Terms.sub(apply.argument(0), apply.argument(1));
        return Stream.of(difference, Terms.mul(-1, difference))
                .flatMap(sum -> sum.operands(Operator.ADD).stream()
                        .filter(it -> it instanceof Apply position && position.is(Function.POSITION))
                        .map(position -> Terms.sub(position, sum)))
                .filter(border -> border.free().isEmpty())
                .flatMap(border -> IntStream.of(-1, 0, 1).mapToObj(by -> Terms.add(border, Terms.integer(by))))
                .toList();
    }

    private static Stream<Term> row(Term witness, Literal width) {
        if (witness.sort() == Sort.PID) {
            return Stream.of(Terms.div(Terms.apply(Function.POSITION, witness), width));
        }
        return witness.sort() == Sort.INT ? Stream.of(witness) : Stream.empty();
    }
}
