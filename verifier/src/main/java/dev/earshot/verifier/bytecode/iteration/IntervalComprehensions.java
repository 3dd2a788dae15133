package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.ElementOrder;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Intervals of integers as ranges of elements. One of unknown length is indexed by processes, so that it can be
 * counted.
 */
final class IntervalComprehensions {
    private static final int LONGEST = 256;
    private static final int MOST_EXCESS = 4;
    private static final Term ZERO = Terms.integer(0);

    private IntervalComprehensions() {}

    /** From the start up to the end, which is excluded; empty unless the length is a constant or evidently at most n. */
    static Optional<List<ElementComprehension>> of(Term start, Term end) {
        if (Terms.sub(end, start) instanceof Literal length) {
            return length.value() > LONGEST
                    ? Optional.empty()
                    : Optional.of(LongStream.range(0, length.value())
                            .mapToObj(i ->
                                    ElementComprehension.of(Literal.TRUE, boxed(Terms.add(start, Terms.integer(i)))))
                            .toList());
        }
        Var process = Var.fresh("q", Sort.PID);
        Term position = FoldDomain.position(process);
        Term facts = Terms.and(bounds(start), bounds(end), bounds(position));
        if (end instanceof Bind size && LinearArithmeticProver.follows(facts, Terms.le(ZERO, start))) {
            FoldDomain counted = FoldDomain.ofProcesses(process, Rewriting.instantiate(size, List.of(process)));
            Term index = counted.index();
            return Optional.of(List.of(new ElementComprehension(
                    start.equals(ZERO) ? counted : counted.where(Terms.le(start, index)), boxed(index))));
        }
        for (Term offset : List.of(ZERO, start)) {
            if (LinearArithmeticProver.follows(
                    facts, Terms.and(Terms.le(offset, start), Terms.le(end, Terms.add(offset, Terms.n()))))) {
                Term index = Terms.add(position, offset);
                Term inside = Terms.and(Stream.of(Terms.le(start, index), Terms.lt(index, end))
                        .filter(bound -> !LinearArithmeticProver.follows(facts, bound))
                        .toList());
                return Optional.of(List.of(new ElementComprehension(byPosition(process, inside), boxed(index))));
            }
        }
        return beyondProcesses(start, end, facts);
    }

    /** Intervals that exceed n by a constant, and those within a stored list. */
    private static Optional<List<ElementComprehension>> beyondProcesses(Term start, Term end, Term facts) {
        if (Rewriting.functions(end).stream().anyMatch(IntervalComprehensions::isLength)
                && isSmall(end)
                && isSmall(start)
                && LinearArithmeticProver.follows(facts, Terms.le(ZERO, start))) {
            return Optional.of(ofIntegers(start, end));
        }
        for (int excess = 1; excess <= MOST_EXCESS; excess++) {
            if (LinearArithmeticProver.follows(
                    facts, Terms.le(end, Terms.add(start, Terms.n(), Terms.integer(excess))))) {
                return of(Terms.add(start, Terms.integer(1)), end)
                        .map(rest -> ComprehensionOperations.concat(
                                List.of(ElementComprehension.of(Terms.lt(start, end), boxed(start))), rest));
            }
        }
        return Optional.empty();
    }

    /** The interval over a variable for integers. Finite structures have its integers only if a list is as long. */
    static List<ElementComprehension> ofIntegers(Term start, Term end) {
        Var index = Var.fresh("i", Sort.INT);
        ElementOrder ascending = ElementOrder.BY_SENDER.sortedBy(List.of(new ElementOrder.Key(index, false)));
        Term member = Terms.and(Terms.le(start, index), Terms.lt(index, end));
        return List.of(
                new ElementComprehension(new FoldDomain(List.of(index), member, List.of(), ascending), boxed(index)));
    }

    private static boolean isLength(Function function) {
        return function.name().contains(Layout.Keyed.LENGTH);
    }

    /** Whether it is made of constants, counts and lengths, so that validation can afford as many elements. */
    private static boolean isSmall(Term term) {
        if (!(term instanceof Apply apply) || term.sort() != Sort.INT) {
            return !(term instanceof Literal constant) || Math.abs(constant.value()) <= LONGEST;
        }
        return apply.symbol() instanceof Function function
                ? function.equals(Function.N) || function.equals(Function.POSITION) || isLength(function)
                : apply.arguments().stream().allMatch(IntervalComprehensions::isSmall);
    }

    /** The term as the length of something new. */
    static Term length(Term term) {
        if (!isSmall(term) || (term instanceof Literal constant && constant.value() < 0)) {
            throw new Unreadable("a length must be a small constant, n() or a size; use one of those, or a Map", "new");
        }
        return term;
    }

    static boolean isNatural(Term term) {
        return LinearArithmeticProver.follows(bounds(term), Terms.le(ZERO, term));
    }

    static FoldDomain byPosition(Var process, Term member) {
        return FoldDomain.ofProcesses(process, member)
                .ordered(ElementOrder.BY_SENDER.sortedBy(
                        List.of(new ElementOrder.Key(FoldDomain.position(process), false))));
    }

    private static Val boxed(Term index) {
        return Val.of(index, Integer.class);
    }

    /** What is known of the counts, positions and quotients in the term. */
    private static Term bounds(Term term) {
        List<Term> facts = new ArrayList<>(List.of(Terms.lt(ZERO, Terms.n()), LinearArithmeticProver.quotients(term)));
        Rewriting.visit(term, part -> {
            if (part instanceof Bind count && count.is(Binder.COUNT)) {
                facts.add(Terms.and(Terms.le(ZERO, part), Terms.le(part, Terms.n())));
            } else if (part instanceof Apply apply && apply.symbol().equals(Function.POSITION)) {
                facts.add(Terms.and(Terms.le(ZERO, part), Terms.lt(part, Terms.n())));
            }
        });
        return Terms.and(facts);
    }
}
