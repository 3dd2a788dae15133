package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Optional;

/** {@code Optional}. */
final class OptionalMeanings {
    private OptionalMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> optional = Optional.class;
        table.add(optional, "empty()", call -> option(Literal.FALSE, new Datum.Nothing()));
        table.add(optional, "of(Object)", call -> option(Literal.TRUE, call.datum(0)));
        table.add(
                optional,
                "ofNullable(Object)",
                call -> option(
                        call.argument(0).isSet(), call.datum(call.argument(0).target())));
        table.add(optional, "isPresent()", call -> Val.bool(receiver(call).present()));
        table.add(
                optional, "isEmpty()", call -> Val.bool(Terms.not(receiver(call).present())));
        table.add(optional, "get()", OptionalMeanings::get);
        table.add(optional, "orElseThrow()", OptionalMeanings::get);
        table.add(optional, "orElseThrow(Supplier)", OptionalMeanings::get);
        table.add(optional, "orElse(Object)", call -> or(call, call.argument(1)));
    }

    private static Val option(Term present, Datum content) {
        return new Val.Data(new Datum.Maybe(present, content, true));
    }

    private static Datum.Maybe receiver(Call call) {
        if (call.datum(0) instanceof Datum.Maybe maybe && maybe.optional()) {
            return maybe;
        }
        throw call.refusalOf(call.argument(0));
    }

    private static Val get(Call call) {
        Datum.Maybe maybe = receiver(call);
        call.require(maybe.present(), "the option is present where " + call.name() + "() is called");
        return new Val.Data(maybe.content());
    }

    private static Val or(Call call, Val other) {
        Datum.Maybe maybe = receiver(call);
        return Conditionals.join(maybe.present(), new Val.Data(maybe.content()), other);
    }
}
