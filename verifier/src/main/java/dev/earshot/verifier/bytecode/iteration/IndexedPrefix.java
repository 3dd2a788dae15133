package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The indices of a list or array, as a bound for a counter that only fields bound. The loop {@code for (int i = 0; i <
 * applied; i++) use(log.get(i))} goes through those indices of {@code log} that are below {@code applied}, with the
 * obligation that {@code applied <= log.size()}.
 *
 * <p>The obligation alone makes the reading right: where it holds, both ranges have the same elements, whatever term
 * the length is. The length is taken from an access that every iteration makes, so that the obligation holds of code
 * that runs to its end without throwing.
 *
 * @param indices from 0 up to the length
 */
record IndexedPrefix(Term length, List<ElementComprehension> indices) {
    private static final Term ZERO = Terms.integer(0);

    /**
     * Empty unless each iteration throws where the index is beyond a length, or may be negative without throwing.
     *
     * @param from the least value of the index
     * @param iteration reads the body once for the index, on the given path
     */
    static Optional<IndexedPrefix> of(Call loop, Var index, Term from, Consumer<Path> iteration) {
        Machine machine = loop.machine();
        Target.Mark mark = machine.target.mark();
        int refused = machine.refusals.mark();
        Path path = loop.path().loop(index, Literal.TRUE, true);
        iteration.accept(path);
        Term survived = machine.target.survived(path);
        List<Function> picks = machine.target.operators.stream()
                .skip(mark.operators())
                .map(MailboxOperator::function)
                .toList();
        machine.target.forget(mark);
        machine.forget(refused);
        if (!IntervalComprehensions.isNatural(from)
                && !LinearArithmeticProver.follows(survived, Terms.le(ZERO, index))) {
            return Optional.empty();
        }
        return upperBounds(survived, index).stream()
                .filter(length -> Collections.disjoint(Rewriting.functions(length), picks))
                .filter(length -> LinearArithmeticProver.follows(survived, Terms.lt(index, length)))
                .flatMap(length ->
                        IntervalComprehensions.of(ZERO, length)
                                .map(indices -> new IndexedPrefix(length, indices))
                                .stream())
                .findFirst();
    }

    /** For each comparison that can be written as {@code index < bound}, that bound. */
    private static List<Term> upperBounds(Term condition, Var index) {
        List<Term> bounds = new ArrayList<>();
        Rewriting.visit(condition, part -> {
            if (part instanceof Apply test
                    && (test.is(Operator.LT) || test.is(Operator.LE))
                    && test.argument(0).sort() == Sort.INT) {
                Term slack = Terms.sub(test.argument(1), test.argument(0));
                bounds.add(Terms.add(index, slack, Terms.integer(test.is(Operator.LE) ? 1 : 0)));
            }
        });
        bounds.removeIf(bound -> bound.free().contains(index));
        return bounds;
    }

    /** The values from one up to the other, which is excluded. Adds the obligation that they are indices. */
    List<ElementComprehension> between(Call loop, Term from, Term to) {
        loop.noteModelled(
                Terms.implies(Terms.lt(from, to), Terms.and(Terms.le(ZERO, from), Terms.le(to, length))),
                "the loop's bounds lie within the list or array that it indexes");
        return indices.stream()
                .map(run -> {
                    Term index = Objects.requireNonNull(Numbers.asInt(run.element()));
                    return run.where(Terms.and(Terms.le(from, index), Terms.lt(index, to)));
                })
                .toList();
    }
}
