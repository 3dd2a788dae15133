package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.infer.auxiliary.UpperBound.Origin;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Bounds the integer terms of one round from above, given bounds on the state at its start. An empty result means that
 * the term has no value, since it reads a part that no state has.
 */
final class UpperBoundEstimator {
    /** How a bound is guessed where there is more than one way. */
    enum Policy {
        /** A test against a constant gives the bound, even before a number has grown to it. */
        GUARDED,
        /** The smallest bound is taken, so that a number that grows is bounded by the phase. */
        GROWING,
        /** As {@link #GUARDED}, and as if no message were altered. */
        TRUSTING,
        /** As {@link #GUARDED}, and as if numbers that seem to grow stayed in the range of the initial ones. */
        CONFINED
    }

    private record Question(Term atom, int sign, List<LinearInequality> facts, boolean usesStated) {}

    private final IntegerFacts arithmetic;
    private final Policy policy;
    private final int round;
    private final Map<IntegerRangeEnd, UpperBound> state;
    private final Map<Question, Optional<UpperBound>> answers = new HashMap<>();
    /** Off while a stated fact is applied, since its terms may lead back to it. */
    private boolean usesStated = true;

    /** @param round its place in the phase, or {@link IntegerFacts#INIT} */
    UpperBoundEstimator(IntegerFacts arithmetic, Policy policy, int round, Map<IntegerRangeEnd, UpperBound> state) {
        this.arithmetic = arithmetic;
        this.policy = policy;
        this.round = round;
        this.state = state;
    }

    /** A bound on the sum where the facts hold. */
    Optional<UpperBound> bound(LinearSum sum, List<LinearInequality> facts) {
        Optional<UpperBound> total = Optional.of(UpperBound.of(AffineForm.constant(sum.constant())));
        for (Map.Entry<Term, BigInteger> summand : sum.factors().entrySet()) {
            BigInteger factor = summand.getValue();
            Optional<UpperBound> part = ofAtom(summand.getKey(), factor.signum(), facts);
            total = total.flatMap(before -> part.map(it -> before.plus(it.map(form -> form.times(factor.abs())))));
        }
        if (sum.factors().size() == 1
                && sum.factors().values().iterator().next().abs().equals(BigInteger.ONE)) {
            return total;
        }
        List<LinearInequality> all = new ArrayList<>(facts);
        for (Term atom : sum.factors().keySet()) {
            if (atom instanceof Apply quotient && quotient.is(Operator.DIV)) {
                LinearInequality.ofQuotient(quotient).stream()
                        .filter(fact -> isCancelledBy(sum, fact, atom))
                        .forEach(all::add);
            }
        }
        return total.map(direct -> refined(sum, direct, all));
    }

    /** Whether the sum is a remainder, which the fact about its quotient bounds by a constant. */
    private static boolean isCancelledBy(LinearSum sum, LinearInequality fact, Term quotient) {
        return without(quotient, sum, fact).factors().size() < sum.factors().size() - 1;
    }

    private Optional<UpperBound> ofAtom(Term atom, int sign, List<LinearInequality> known) {
        List<LinearInequality> facts = arithmetic.about(atom, known);
        Question question = new Question(atom, sign, facts, usesStated);
        Optional<UpperBound> answer = answers.get(question);
        if (answer == null) {
            answer = arithmetic.spend() ? answer(atom, sign, facts) : unbounded(sign);
            answers.put(question, answer);
        }
        return answer;
    }

    private Optional<UpperBound> answer(Term atom, int sign, List<LinearInequality> facts) {
        LinearSum sum = LinearSum.of(atom).times(sign);
        Optional<UpperBound> estimate = direct(atom, sign, facts).map(direct -> refined(sum, direct, facts));
        if (!usesStated || !(atom instanceof Apply apply && apply.symbol() instanceof Function)) {
            return estimate;
        }
        usesStated = false;
        estimate = estimate.map(it -> refined(sum, it, arithmetic.stated(round, apply)));
        usesStated = true;
        return estimate;
    }

    private Optional<UpperBound> direct(Term atom, int sign, List<LinearInequality> facts) {
        if (atom instanceof Bind) {
            return sign > 0 ? bound(LinearSum.of(Terms.n()), List.of()) : bound(LinearSum.ZERO, List.of());
        }
        if (!(atom instanceof Apply apply)) {
            return unbounded(sign);
        }
        if (apply.is(Operator.ITE)) {
            Term condition = apply.argument(0);
            return Stream.of(
                            where(condition, apply.argument(1), sign, facts),
                            where(Terms.not(condition), apply.argument(2), sign, facts))
                    .flatMap(Optional::stream)
                    .reduce(UpperBound::max);
        }
        if (apply.is(Operator.DIV)) {
            BigInteger divisor = BigInteger.valueOf(((Literal) apply.argument(1)).value());
            return bound(LinearSum.of(apply.argument(0)).times(sign), facts)
                    .map(it -> it.map(form -> form.over(divisor).max(AffineForm.ZERO)));
        }
        return apply.symbol() instanceof Function function
                ? ofFunction(function, apply.arguments(), sign, facts)
                : unbounded(sign);
    }

    /** A bound on a term times a sign, where the condition holds besides the facts. */
    Optional<UpperBound> where(Term condition, Term term, int sign, List<LinearInequality> facts) {
        List<LinearInequality> more = new ArrayList<>(facts);
        more.addAll(arithmetic.facts(condition));
        return bound(LinearSum.of(term).times(sign), more);
    }

    private Optional<UpperBound> ofFunction(
            Function function, List<Term> arguments, int sign, List<LinearInequality> facts) {
        Optional<AffineForm> symbol = arithmetic.symbols().bound(function, sign);
        if (symbol.isPresent()) {
            return symbol.map(UpperBound::of);
        }
        if (function.equals(Function.POSITION)) {
            return bound(sign > 0 ? LinearSum.of(Terms.n()).plus(-1) : LinearSum.ZERO, List.of());
        }
        if (function.role() == Role.STATE) {
            return Optional.ofNullable(state.get(new IntegerRangeEnd(function, sign)));
        }
        Optional<MailboxOperator> operator = arithmetic.operator(round, function);
        if (operator.isPresent()) {
            // the result is the key of one of the messages
            Term member =
                    IntegerFacts.at(operator.get(), arguments, operator.get().member());
            return where(
                    member,
                    IntegerFacts.at(operator.get(), arguments, operator.get().key()),
                    sign,
                    facts);
        }
        Optional<Term> sent =
                policy == Policy.TRUSTING ? arithmetic.sent(round, function, arguments) : Optional.empty();
        if (sent.isPresent()) {
            return bound(LinearSum.of(sent.get()).times(sign), facts);
        }
        return Optional.of(arithmetic.ofEnvironment(function, sign));
    }

    private static Optional<UpperBound> unbounded(int sign) {
        return Optional.of(UpperBound.ofAny(IntegerRange.ALL, sign, Origin.COMPUTED));
    }

    /** The best of a bound and those that one fact gives, by taking the place of one atom. */
    private UpperBound refined(LinearSum sum, UpperBound direct, List<LinearInequality> facts) {
        List<UpperBound> all = new ArrayList<>(List.of(direct));
        List<UpperBound> guards = new ArrayList<>();
        for (LinearInequality fact : facts) {
            for (Term atom : sum.factors().keySet()) {
                BigInteger factor = fact.nonNegative().factor(atom);
                if (factor.signum() == -sum.factor(atom).signum()) {
                    LinearSum rest = without(atom, sum, fact);
                    boolean isGuard = policy != Policy.GROWING && !isFixed(sum) && isFixed(rest);
                    by(fact, rest)
                            .map(it -> it.map(form -> form.over(factor.abs())))
                            .ifPresent(it -> (isGuard && it.origin() == Origin.COMPUTED ? guards : all).add(it));
                }
            }
        }
        return (guards.isEmpty() ? all : guards)
                .stream()
                        .min(Comparator.comparing(it -> arithmetic.symbols().largest(it.form())))
                        .orElseThrow();
    }

    /** A positive multiple of the sum, plus the multiple of the fact's sum in which the atom cancels. */
    private static LinearSum without(Term atom, LinearSum sum, LinearInequality fact) {
        LinearSum known = fact.nonNegative();
        return sum.times(known.factor(atom).abs())
                .plus(known.times(sum.factor(atom).abs()));
    }

    /** A bound on the sum, if what the fact provides for can be shown. */
    private Optional<UpperBound> by(LinearInequality fact, LinearSum sum) {
        Optional<UpperBound> estimate = summed(sum);
        if (fact.provided().isEmpty()) {
            return estimate;
        }
        return summed(fact.provided().get().times(-1))
                .filter(lack -> lack.form().isNeverPositive())
                .flatMap(lack -> estimate.map(it -> it.from(lack, it.form())));
    }

    private Optional<UpperBound> summed(LinearSum sum) {
        return bound(sum, List.of());
    }

    /** Whether it reads nothing that a round changes, but for the phase. */
    private boolean isFixed(LinearSum sum) {
        return sum.factors().keySet().stream()
                .allMatch(atom -> atom instanceof Bind
                        || Rewriting.functions(atom).stream().noneMatch(arithmetic::isChanging));
    }
}
