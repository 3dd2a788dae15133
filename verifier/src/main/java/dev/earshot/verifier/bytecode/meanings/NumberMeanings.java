package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Ranges;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Gathering;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.objectweb.asm.Type;

/** Boxes of numbers and truth values, and integer functions. */
final class NumberMeanings {
    private static final Map<Class<?>, String> INTEGERS =
            Map.of(Integer.class, "int", Long.class, "long", Short.class, "short", Byte.class, "byte");

    private static final List<String> WIDTHS = List.of("byte", "short", "int", "long");

    private NumberMeanings() {}

    static void tell(Meaning.Table table) {
        INTEGERS.forEach((box, primitive) -> {
            table.add(box, "valueOf(" + primitive + ")", call -> same(call, box));
            table.add(
                    box,
                    primitive + "Value()",
                    call -> same(call, Convert.primitive(Type.getReturnType(call.descriptor()))));
            // widening keeps the value; narrowing may not
            WIDTHS.subList(WIDTHS.indexOf(primitive) + 1, WIDTHS.size())
                    .forEach(wider -> table.add(box, wider + "Value()", call -> number(call, call.term(0, Sort.INT))));
        });
        table.add(Boolean.class, "valueOf(boolean)", call -> Val.of(call.term(0, Sort.BOOL), Boolean.class));
        table.add(Boolean.class, "booleanValue()", call -> Val.bool(call.term(0, Sort.BOOL)));
        Map.<String, BinaryOperator<Term>>of(
                        "And", Terms::and, "Or", Terms::or, "Xor", (a, b) -> Terms.not(Terms.eq(a, b)))
                .forEach((name, operation) -> table.add(
                        Boolean.class,
                        "logical" + name + "(boolean, boolean)",
                        call -> Val.bool(operation.apply(call.term(0, Sort.BOOL), call.term(1, Sort.BOOL)))));
        arithmetic(table, Integer.class, "int");
        arithmetic(table, Long.class, "long");
        arithmetic(table, Math.class, "int");
        arithmetic(table, Math.class, "long");
    }

    private static void arithmetic(Meaning.Table table, Class<?> owner, String type) {
        String two = "(" + type + ", " + type + ")";
        table.add(owner, "min" + two, call -> chosen(call, true));
        table.add(owner, "max" + two, call -> chosen(call, false));
        if (owner == Math.class) {
            table.add(owner, "abs(" + type + ")", call -> {
                Term a = call.term(0, Sort.INT);
                return kept(call, Terms.ite(Terms.lt(a, Terms.integer(0)), Terms.mul(-1, a), a), a);
            });
        } else {
            table.add(owner, "sum" + two, call -> {
                Term a = call.term(0, Sort.INT);
                Term b = call.term(1, Sort.INT);
                return kept(call, Terms.add(a, b), a, b);
            });
            table.add(
                    owner,
                    "compare" + two,
                    call -> Numbers.comparison(call.term(0, Sort.INT), call.term(1, Sort.INT), true));
        }
    }

    /** An integer in or out of its box. */
    private static Val same(Call call, Class<?> type) {
        return call.argument(0) instanceof Val.Gathered gathered
                ? Gathering.as(gathered, type)
                : Val.of(call.term(0, Sort.INT), type);
    }

    /** An integer of the type that the method gives. */
    private static Val number(Call call, Term term) {
        return Val.of(term, Convert.primitive(Type.getReturnType(call.descriptor())));
    }

    /** An integer that is int or long, which overflow would make another one. */
    private static Val kept(Call call, Term term, Term... operands) {
        Class<?> type = Convert.primitive(Type.getReturnType(call.descriptor()));
        return Val.of(Ranges.kept(call.machine(), call.path(), call.site(), type, term, operands), type);
    }

    private static Val chosen(Call call, boolean smaller) {
        Term a = call.term(0, Sort.INT);
        Term b = call.term(1, Sort.INT);
        return number(call, smaller ? Terms.ite(Terms.le(a, b), a, b) : Terms.ite(Terms.le(a, b), b, a));
    }
}
