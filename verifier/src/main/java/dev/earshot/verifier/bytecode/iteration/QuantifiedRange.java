package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Set;

/**
 * A stream in a claim over a range of any length, such as {@code IntStream.range(0, p.ballot)}. It can only be filtered,
 * mapped and matched, which gives a quantifier over the integers.
 */
record QuantifiedRange(Val elements) implements IterationSources.LazyElements {
    private static final Set<String> OPERATIONS =
            Set.of("allMatch", "anyMatch", "noneMatch", "filter", "map", "mapToObj", "mapToInt", "mapToLong", "boxed");

    /** The largest constant by which the ends may differ, since the cross-checks execute each claim thousands of times. */
    private static final long LONGEST = 10_000;

    /** Whether the call is an operation that such a range has. */
    static boolean supports(Call call) {
        return call.target().kind == Target.Kind.CLAIM && OPERATIONS.contains(call.name());
    }

    /** The integers from one up to the other, which is excluded. */
    static QuantifiedRange of(Call call, Term from, Term to) {
        if (Terms.sub(to, from).operands(Operator.ADD).stream()
                .anyMatch(it -> it instanceof Literal length && length.value() > LONGEST)) {
            throw new Unreadable(
                    "a range of more than " + LONGEST
                            + " integers is too long, since claims are executed too; end it at a field"
                            + " or at the phase, as in IntStream.range(0, p.ballot)",
                    "range");
        }
        Var index = Var.fresh("i", Sort.INT);
        Term next = Terms.add(index, Terms.integer(1));
        Term hasFirst = Terms.implies(Terms.lt(from, to), isInDomain(from));
        Term hasNext = Terms.implies(Terms.and(Terms.le(from, index), Terms.lt(next, to)), isInDomain(next));
        call.noteEnumerated(Terms.and(hasFirst, Terms.forAll(index, hasNext)), "all integers of the range are tried");
        return new QuantifiedRange(new Val.Sequence(IntervalComprehensions.ofIntegers(from, to)));
    }

    /** That variables take this value. An equation in place of the two bounds would be simplified to true. */
    private static Term isInDomain(Term number) {
        Var same = Var.fresh("j", Sort.INT);
        return Terms.exists(same, Terms.and(Terms.le(number, same), Terms.le(same, number)));
    }

    /** The refusal of every other use. */
    static Unreadable refusal() {
        return new Unreadable(
                "a range of unknown length can only be filtered, mapped and matched; end the stream with allMatch, anyMatch or noneMatch",
                "range");
    }

    @Override
    public List<ElementComprehension> runs(Call now) {
        throw refusal();
    }
}
