package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.CrashBound;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A lower bound on the number of live processes: {@code least <= factor * |live|}.
 *
 * @param factor positive
 * @param least a term over n and the parameters, without a division
 */
record LiveQuorum(long factor, Term least) {
    /** The bound that a comparison states, if it states one. A dividend is taken to be at least 0. */
    static Optional<LiveQuorum> of(Term formula) {
        if (!(formula instanceof Apply it) || !formula.free().isEmpty() || !LiveProcessTerms.isConstant(formula)) {
            return Optional.empty();
        }
        if (formula.equals(Terms.eq(LiveProcessTerms.size(), Terms.n()))
                || formula.equals(Terms.eq(Terms.n(), LiveProcessTerms.size()))) {
            return Optional.of(new LiveQuorum(1, Terms.n()));
        }
        return it.is(Operator.LE) || it.is(Operator.LT)
                ? notNegative(plus(Terms.sub(it.argument(1), it.argument(0)), it.is(Operator.LT) ? -1 : 0))
                : Optional.empty();
    }

    /**
     * Fewer than n/k crashes. A crash spoils at most k of the n turns at which good rounds with k coordinators can begin, so
     * one turn remains. If those coordinators follow each other, a crash at every k-th turn spoils them all.
     */
    static LiveQuorum ofTurns(int k) {
        return new LiveQuorum(k, plus(Terms.mul(k - 1, Terms.n()), 1));
    }

    /** The live processes that a bound on crashes leaves; empty if it names something besides n and these parameters. */
    static Optional<LiveQuorum> of(CrashBound bound, List<Function> parameters) {
        Map<String, Term> named = new HashMap<>();
        parameters.forEach(it -> named.put(Vocabulary.fieldOf(it), Terms.apply(it)));
        named.put(CrashBound.N, Terms.n());
        Term most = Terms.integer(bound.constant());
        for (Map.Entry<String, Long> multiple : bound.multiples().entrySet()) {
            Term value = named.get(multiple.getKey());
            if (value == null) {
                return Optional.empty();
            }
            most = Terms.add(most, Terms.mul(multiple.getValue(), value));
        }
        return Optional.of(new LiveQuorum(bound.divisor(), Terms.sub(Terms.mul(bound.divisor(), Terms.n()), most)));
    }

    private static Optional<LiveQuorum> notNegative(Term sum) {
        for (Term summand : sum.operands(Operator.ADD)) {
            Term others = Terms.sub(sum, summand);
            if (summand instanceof Apply quotient && quotient.is(Operator.DIV)) {
                return notNegative(Terms.add(Terms.mul(quotient.argument(1), others), quotient.argument(0)));
            }
            if (Terms.mul(-1, summand) instanceof Apply quotient && quotient.is(Operator.DIV)) {
                Term above = Terms.mul(quotient.argument(1), plus(others, 1));
                return notNegative(plus(Terms.sub(above, quotient.argument(0)), -1));
            }
        }
        Term rest = LiveProcessTerms.withSize(sum, Terms.integer(0));
        boolean isPlain = !Rewriting.functions(rest).contains(LiveProcessTerms.LIVE)
                && !Rewriting.contains(rest, part -> part instanceof Apply it && it.is(Operator.DIV));
        return isPlain
                        && Terms.sub(LiveProcessTerms.withSize(sum, Terms.integer(1)), rest) instanceof Literal factor
                        && factor.value() > 0
                        && Terms.sub(Terms.sub(sum, rest), Terms.mul(factor, LiveProcessTerms.size()))
                                .equals(Terms.integer(0))
                ? Optional.of(new LiveQuorum(factor.value(), Terms.mul(-1, rest)))
                : Optional.empty();
    }

    Term formula() {
        return Terms.le(least, Terms.mul(factor, LiveProcessTerms.size()));
    }

    /** Whether one live process meets it. */
    boolean isTrivial() {
        return least instanceof Literal number && number.value() <= factor;
    }

    /** Whether one crash breaks it, for all n. */
    boolean needsAll() {
        return most() instanceof Literal number && number.value() < factor;
    }

    /** Whether it grows with n, so that it reads better as a number of crashes. */
    boolean isRelative() {
        return Rewriting.functions(least).contains(Function.N);
    }

    /** The number of crashes that it allows, as in {@code fewer than n/2}. */
    String crashes() {
        return hasSummand(most(), -1) ? "fewer than " + share(plus(most(), 1)) : "at most " + share(most());
    }

    /** The number of live processes that it asks for, as in {@code more than n/2}. */
    String live() {
        return hasSummand(least, 1) ? "more than " + share(plus(least, -1)) : "at least " + share(least);
    }

    /** The bound in {@code factor * crashes <= most}. */
    private Term most() {
        return Terms.sub(Terms.mul(factor, Terms.n()), least);
    }

    private String share(Term whole) {
        List<Term> summands = new ArrayList<>(whole.operands(Operator.ADD));
        summands.sort(Comparator.comparing(LiveQuorum::isNegated));
        String sum = Terms.add(summands.toArray(Term[]::new)).toString();
        return factor == 1 ? sum : (summands.size() > 1 ? "(" + sum + ")" : sum) + "/" + factor;
    }

    private static boolean isNegated(Term summand) {
        Term number = summand instanceof Apply product && product.is(Operator.MUL) ? product.argument(0) : summand;
        return number instanceof Literal literal && literal.value() < 0;
    }

    private static boolean hasSummand(Term sum, long constant) {
        return !(sum instanceof Literal) && sum.operands(Operator.ADD).contains(Terms.integer(constant));
    }

    private static Term plus(Term term, long constant) {
        return Terms.add(term, Terms.integer(constant));
    }
}
