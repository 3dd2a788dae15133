package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A lower bound on a number h of processes: {@code factor * h > bound}, or {@code >=}.
 *
 * @param factor positive
 * @param bound over n and the parameters
 */
record CountThreshold(long factor, boolean isStrict, Term bound) implements Threshold {
    static final CountThreshold SOME = fraction(0, 1);
    static final CountThreshold MAJORITY = fraction(1, 2);
    static final CountThreshold ALL = new CountThreshold(1, false, Terms.n());

    /** Enough to tell any two shares with small denominators apart. */
    private static final int COMPARED = 200;

    /** More than this share of n. */
    static CountThreshold fraction(int numerator, int denominator) {
        return new CountThreshold(denominator, true, Terms.mul(numerator, Terms.n()));
    }

    /**
     * The bounds with which the code compares a count, or any number with n.
     *
     * @param hasQuorums whether to leave out what reads positions, since a {@link QuorumThreshold} stands for it
     */
    static List<CountThreshold> ofGuards(RoundSystem system, boolean hasQuorums) {
        Set<CountThreshold> found = new LinkedHashSet<>();
        for (RoundRelation round : system.rounds()) {
            Stream.of(
                            Stream.of(round.sends()),
                            round.updates().stream().map(Layout.Update::value),
                            round.operators().stream().map(MailboxOperator::member))
                    .flatMap(terms -> terms)
                    .forEach(term -> Rewriting.visit(
                            term,
                            part -> of(part, system)
                                    .filter(any -> !hasQuorums
                                            || !Rewriting.functions(part).contains(Function.POSITION))
                                    .ifPresent(found::add)));
        }
        return List.copyOf(found);
    }

    /** The threshold at which the result of a comparison changes. */
    private static Optional<CountThreshold> of(Term term, RoundSystem system) {
        if (!(term instanceof Apply comparison
                && (comparison.is(Operator.LT) || comparison.is(Operator.LE) || comparison.is(Operator.EQ))
                && comparison.argument(0).sort().equals(Sort.INT))) {
            return Optional.empty();
        }
        Term difference = Terms.sub(comparison.argument(1), comparison.argument(0));
        List<Term> varying = difference.operands(Operator.ADD).stream()
                .filter(it -> !isFixed(it, system))
                .toList();
        if (varying.size() != 1) {
            return Optional.empty();
        }
        Term count = varying.get(0);
        Term rest = Terms.sub(difference, count);
        if (!Rewriting.contains(count, part -> part instanceof Bind bind && bind.is(Binder.COUNT))
                && !Rewriting.functions(rest).contains(Function.N)) {
            return Optional.empty();
        }
        long factor = count instanceof Apply product && product.is(Operator.MUL)
                ? ((Literal) product.argument(0)).value()
                : 1;
        boolean isStrict = !comparison.is(Operator.EQ) && comparison.is(Operator.LT) == (factor > 0);
        return Optional.of(new CountThreshold(Math.abs(factor), isStrict, factor > 0 ? Terms.mul(-1, rest) : rest));
    }

    private static boolean isFixed(Term term, RoundSystem system) {
        if (!(term instanceof Apply apply)) {
            return term instanceof Literal;
        }
        if (apply.symbol() instanceof Function function) {
            return function.equals(Function.N) || system.parameters().contains(function);
        }
        return (apply.is(Operator.ADD) || apply.is(Operator.MUL) || apply.is(Operator.DIV))
                && apply.arguments().stream().allMatch(it -> isFixed(it, system));
    }

    @Override
    public int sufficient(GroupSize size) {
        return least(size);
    }

    @Override
    public MaskSet sets(GroupSize size) {
        int least = least(size);
        return MaskSet.of(size.n(), set -> Integer.bitCount(set) >= least);
    }

    /** The least h that meets it. */
    @Override
    public int least(GroupSize size) {
        long least = value(bound, size) + (isStrict ? 1 : 0);
        return (int) Math.min(size.n() + 1, Math.max(0, Math.floorDiv(least + factor - 1, factor)));
    }

    /** Whether neither speaks of a parameter, and both ask for the same in groups of up to {@link #COMPARED} processes. */
    boolean isAlwaysAlike(CountThreshold other) {
        return Stream.of(bound, other.bound).allMatch(it -> Set.of(Function.N).containsAll(Rewriting.functions(it)))
                && IntStream.rangeClosed(1, COMPARED)
                        .mapToObj(n -> new GroupSize(n, Map.of()))
                        .allMatch(size -> least(size) == other.least(size));
    }

    private static long value(Term term, GroupSize size) {
        if (!(term instanceof Apply apply)) {
            return ((Literal) term).value();
        }
        if (apply.symbol() instanceof Function function) {
            return function.equals(Function.N)
                    ? size.n()
                    : Objects.requireNonNull(size.parameters().get(Vocabulary.fieldOf(function)));
        }
        long[] of = apply.arguments().stream().mapToLong(it -> value(it, size)).toArray();
        if (apply.is(Operator.ADD)) {
            return LongStream.of(of).sum();
        }
        return apply.is(Operator.MUL) ? of[0] * of[1] : of[0] / of[1];
    }

    /** That the count meets it, as Java in which {@code g} is the state and {@code p} a process. */
    String java(String count, UnaryOperator<String> parameters) {
        return (factor == 1 ? "" : factor + " * ")
                + count
                + (isStrict ? " > " : " >= ")
                + text(bound, "g.n()", parameters);
    }

    /** As in "at least n - f". */
    String words() {
        String amount = factor == 1
                ? text(bound, "n", UnaryOperator.identity())
                : operand(bound, "n", UnaryOperator.identity()) + "/" + factor;
        return (isStrict ? "more than " : "at least ") + amount;
    }

    /** @param parameter writes a parameter, given its name */
    private static String text(Term term, String n, UnaryOperator<String> parameter) {
        if (!(term instanceof Apply apply)) {
            return String.valueOf(((Literal) term).value());
        }
        if (apply.symbol() instanceof Function function) {
            return function.equals(Function.N) ? n : parameter.apply(Vocabulary.fieldOf(function));
        }
        if (!apply.is(Operator.ADD)) {
            return operand(apply.argument(0), n, parameter)
                    + (apply.is(Operator.MUL) ? " * " : " / ")
                    + operand(apply.argument(1), n, parameter);
        }
        StringJoiner added = new StringJoiner(" + ").setEmptyValue("0");
        StringBuilder subtracted = new StringBuilder();
        for (Term summand : apply.arguments()) {
            Term number = summand instanceof Apply product && product.is(Operator.MUL) ? product.argument(0) : summand;
            if (number instanceof Literal literal && literal.value() < 0) {
                subtracted.append(" - ").append(text(Terms.mul(-1, summand), n, parameter));
            } else {
                added.add(text(summand, n, parameter));
            }
        }
        return added.toString() + subtracted;
    }

    private static String operand(Term term, String n, UnaryOperator<String> parameter) {
        String text = text(term, n, parameter);
        return term instanceof Apply apply && apply.symbol() instanceof Operator ? "(" + text + ")" : text;
    }
}
