package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Alternatives;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Datum;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** {@code Optional}. */
final class OptionalMeanings {
    private OptionalMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> optional = Optional.class;
        table.add(optional, "empty()", call -> option(Literal.FALSE, new Datum.Nothing()));
        table.add(optional, "of(Object)", call -> option(Literal.TRUE, call.datum(0)));
        table.add(optional, "ofNullable(Object)", call -> ofNullable(call, call.argument(0)));
        table.add(optional, "isPresent()", call -> Val.bool(receiver(call).present()));
        table.add(
                optional, "isEmpty()", call -> Val.bool(Terms.not(receiver(call).present())));
        table.add(optional, "get()", OptionalMeanings::get);
        table.add(optional, "orElseThrow()", OptionalMeanings::get);
        table.add(optional, "orElseThrow(Supplier)", OptionalMeanings::get);
        table.add(optional, "orElse(Object)", call -> or(call, call.argument(1)));
        table.add(optional, "orElseGet(Supplier)", OptionalMeanings::orElseGet);
        table.add(
                optional,
                "map(Function)",
                call -> ofNullable(
                        call, mapped(call, Function.class), receiver(call).present()));
        table.add(optional, "flatMap(Function)", call -> {
            Val mapped = mapped(call, Function.class);
            if (mapped instanceof Val.Poison) {
                return mapped;
            }
            Term present = receiver(call).present();
            Val set = call.guarded(present, inner -> inner.machine().dereference(mapped, "flatMap", inner));
            if (set == null) {
                return option(Literal.FALSE, new Datum.Nothing());
            }
            Datum.Maybe result = maybe(call, set);
            return option(Terms.and(present, result.present()), result.content());
        });
        table.add(optional, "filter(Predicate)", call -> {
            Datum.Maybe maybe = receiver(call);
            if (maybe.content() instanceof Datum.Nothing) {
                return new Val.Data(maybe);
            }
            Val holds = call.guarded(
                    maybe.present(),
                    inner -> Val.bool(inner.holds(
                            Predicate.class, call.argument(1), inner.path(), new Val.Data(maybe.content()))));
            Term kept = holds == null ? Literal.FALSE : Numbers.asBool(holds);
            return option(Terms.and(maybe.present(), kept), maybe.content());
        });
    }

    private static Val option(Term present, Datum content) {
        return new Val.Data(new Datum.Maybe(present, content, true));
    }

    private static Val ofNullable(Call call, Val value) {
        return ofNullable(call, value, Literal.TRUE);
    }

    private static Val ofNullable(Call call, Val value, Term when) {
        if (value instanceof Val.Poison) {
            return value;
        }
        return option(Terms.and(when, value.isSet()), call.datum(value.target()));
    }

    private static Datum.Maybe receiver(Call call) {
        return maybe(call, call.argument(0));
    }

    private static Datum.Maybe maybe(Call call, Val value) {
        if (call.datum(value) instanceof Datum.Maybe maybe && maybe.optional()) {
            return maybe;
        }
        throw call.refusalOf(value);
    }

    private static Val get(Call call) {
        Datum.Maybe maybe = receiver(call);
        call.require(maybe.present(), "the option is present where " + call.name() + "() is called");
        return new Val.Data(maybe.content());
    }

    private static Val or(Call call, Val other) {
        Datum.Maybe maybe = receiver(call);
        if (other instanceof Val.Poison) {
            return other;
        }
        return Conditionals.join(maybe.present(), new Val.Data(maybe.content()), other);
    }

    private static Val orElseGet(Call call) {
        Datum.Maybe maybe = receiver(call);
        return new Alternatives()
                .when(maybe.present(), inner -> new Val.Data(maybe.content()))
                .when(
                        Terms.not(maybe.present()),
                        inner -> inner.applied(Supplier.class, call.argument(1), inner.path()))
                .of(call);
    }

    /** What the function makes of the content, where there is one. */
    private static Val mapped(Call call, Class<?> functional) {
        Datum.Maybe maybe = receiver(call);
        if (maybe.content() instanceof Datum.Nothing || maybe.present() == Literal.FALSE) {
            return Val.Data.NULL;
        }
        Val mapped = call.guarded(
                maybe.present(),
                inner -> inner.applied(functional, call.argument(1), inner.path(), new Val.Data(maybe.content())));
        return mapped == null ? Val.Data.NULL : mapped;
    }
}
