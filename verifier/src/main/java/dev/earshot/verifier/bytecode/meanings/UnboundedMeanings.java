package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.math.BigInteger;
import java.util.function.BinaryOperator;

/** {@code BigInteger}: the integers of the logic, which are unbounded as well, so that nothing overflows. */
final class UnboundedMeanings {
    private static final String OTHER = "(BigInteger)";

    private UnboundedMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> type = BigInteger.class;
        table.add(type, "valueOf(long)", call -> number(call.term(0, Sort.INT)));
        table.add(type, "negate()", call -> number(Terms.mul(-1, call.term(0, Sort.INT))));
        table.add(type, "add" + OTHER, call -> computed(call, Terms::add));
        table.add(type, "subtract" + OTHER, call -> computed(call, Terms::sub));
        table.add(type, "multiply" + OTHER, call -> computed(call, Terms::mul));
        table.add(type, "min" + OTHER, call -> computed(call, (a, b) -> Terms.ite(Terms.le(a, b), a, b)));
        table.add(type, "max" + OTHER, call -> computed(call, (a, b) -> Terms.ite(Terms.le(a, b), b, a)));
        table.add(type, "signum()", call -> Numbers.comparison(call.term(0, Sort.INT), Terms.integer(0), false));
    }

    private static Val computed(Call call, BinaryOperator<Term> operation) {
        return number(operation.apply(call.term(0, Sort.INT), call.term(1, Sort.INT)));
    }

    private static Val number(Term term) {
        return Val.of(term, BigInteger.class);
    }
}
