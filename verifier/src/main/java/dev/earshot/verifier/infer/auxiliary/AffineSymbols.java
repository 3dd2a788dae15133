package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The quantities that bounds are made of: the phase, n and the parameters. Each is measured from the least value that
 * the constraints state, or by its absolute value if they state none.
 */
final class AffineSymbols {
    /** @param least absent if the function is measured by its absolute value */
    private record Symbol(Function function, Optional<BigInteger> least, BigInteger largest) {
        BigInteger origin() {
            return least.orElse(BigInteger.ZERO);
        }

        /** The function, or its absolute value. */
        Term term() {
            Term value = Terms.apply(function);
            return least.isPresent()
                    ? value
                    : Terms.ite(Terms.lt(value, Terms.integer(0)), Terms.mul(-1, value), value);
        }

        String text() {
            String name = Vocabulary.fieldOf(function);
            return least.isPresent() ? name : "|" + name + "|";
        }
    }

    /** Symbol i has the factor i + 1 of an {@link AffineForm}. */
    private final List<Symbol> symbols = new ArrayList<>();

    AffineSymbols(RoundSystem system) {
        List<LinearInequality> stated = new ArrayList<>();
        new Premises(system)
                .constraints()
                .forEach(each -> stated.addAll(LinearInequality.of(each.formula(), List.of())));
        long phases = (Limits.ROUNDS - 1L) / system.places().perPhase();
        symbols.add(new Symbol(Vocabulary.PHASE, Optional.of(BigInteger.ZERO), BigInteger.valueOf(phases)));
        symbols.add(constrained(Function.N, Limits.PROCESSES, stated));
        system.parameters().forEach(parameter -> symbols.add(constrained(parameter, Limits.PARAMETER, stated)));
    }

    private static Symbol constrained(Function function, long limit, List<LinearInequality> stated) {
        Optional<BigInteger> least = Optional.empty();
        BigInteger largest = BigInteger.valueOf(limit);
        for (LinearInequality fact : stated) {
            LinearSum sum = fact.nonNegative();
            BigInteger factor = sum.factor(Terms.apply(function));
            if (fact.provided().isEmpty() && sum.factors().size() == 1) {
                if (factor.equals(BigInteger.ONE)) {
                    BigInteger bound = sum.constant().negate();
                    least = Optional.of(least.orElse(bound).max(bound));
                } else if (factor.equals(BigInteger.ONE.negate())) {
                    largest = largest.min(sum.constant());
                }
            }
        }
        return new Symbol(function, least, least.isPresent() ? largest : BigInteger.valueOf(limit));
    }

    /** A bound on a function times a sign; empty if the function is no symbol. */
    Optional<AffineForm> bound(Function function, int sign) {
        for (int i = 0; i < symbols.size(); i++) {
            Symbol symbol = symbols.get(i);
            if (symbol.function().equals(function)) {
                AffineForm value = AffineForm.constant(symbol.origin()).with(i + 1, BigInteger.ONE);
                return Optional.of(symbol.least().isPresent() ? value.times(BigInteger.valueOf(sign)) : value);
            }
        }
        return Optional.empty();
    }

    /** The largest value that it has in any run. */
    BigInteger largest(AffineForm form) {
        AffineForm coarse = inPhaseOnly(form);
        BigInteger growth = coarse.factor(AffineForm.PHASE).max(BigInteger.ZERO);
        return coarse.factor(AffineForm.CONSTANT)
                .add(growth.multiply(symbols.get(0).largest()));
    }

    /** A bound on it in which n and the parameters are replaced by their limits. */
    AffineForm inPhaseOnly(AffineForm form) {
        BigInteger constant = form.factor(AffineForm.CONSTANT);
        for (int i = 1; i < symbols.size(); i++) {
            Symbol symbol = symbols.get(i);
            BigInteger factor = form.factor(i + 1).max(BigInteger.ZERO);
            constant = constant.add(factor.multiply(symbol.largest().subtract(symbol.origin())));
        }
        return AffineForm.constant(constant).with(AffineForm.PHASE, form.factor(AffineForm.PHASE));
    }

    /** The names of those that make it larger, but for the phase. */
    List<String> constants(AffineForm form) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i < symbols.size(); i++) {
            if (form.factor(i + 1).signum() > 0) {
                names.add(Vocabulary.fieldOf(symbols.get(i).function()));
            }
        }
        return names;
    }

    Term term(AffineForm form) {
        Term sum = Terms.integer(0);
        for (int i = 0; i < symbols.size(); i++) {
            sum = Terms.add(
                    sum,
                    Terms.mul(
                            form.factor(i + 1).longValueExact(), symbols.get(i).term()));
        }
        return Terms.add(sum, Terms.integer(constant(form).longValueExact()));
    }

    /** As in {@code 2*phase + n - 1}. */
    String text(AffineForm form) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < symbols.size(); i++) {
            BigInteger factor = form.factor(i + 1);
            String size = factor.abs().equals(BigInteger.ONE) ? "" : factor.abs() + "*";
            append(text, factor, size + symbols.get(i).text());
        }
        append(text, constant(form), constant(form).abs().toString());
        return text.isEmpty() ? "0" : text.toString();
    }

    private static void append(StringBuilder text, BigInteger factor, String summand) {
        if (factor.signum() < 0) {
            text.append(text.isEmpty() ? "-" : " - ").append(summand);
        } else if (factor.signum() > 0) {
            text.append(text.isEmpty() ? "" : " + ").append(summand);
        }
    }

    /** The constant if the symbols are measured from 0. */
    private BigInteger constant(AffineForm form) {
        BigInteger constant = form.factor(AffineForm.CONSTANT);
        for (int i = 0; i < symbols.size(); i++) {
            constant =
                    constant.subtract(form.factor(i + 1).multiply(symbols.get(i).origin()));
        }
        return constant;
    }
}
