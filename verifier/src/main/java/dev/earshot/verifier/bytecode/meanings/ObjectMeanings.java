package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Switches;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Objects;

/** {@code Objects}, and what every object has. */
final class ObjectMeanings {
    private ObjectMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> objects = Objects.class;
        table.add(
                objects,
                "equals(Object, Object)",
                call -> Val.bool(Equality.nullSafe(call, call.argument(0), call.argument(1))));
        table.add(
                objects,
                "isNull(Object)",
                call -> Val.bool(Terms.not(call.argument(0).isSet())));
        table.add(objects, "nonNull(Object)", call -> Val.bool(call.argument(0).isSet()));
        table.add(objects, "requireNonNull(Object)", call -> call.nonNull(0));
        table.add(objects, "requireNonNull(Object, String)", call -> call.nonNull(0));
        table.add(Enum.class, "ordinal()", call -> Switches.ordinal((Datum.Atom) call.datum(0)));
        table.add(
                Class.class,
                "isInstance(Object)",
                call -> Val.bool(Casts.isInstance(call.machine(), call.argument(1), named(call))));
        table.add(Class.class, "cast(Object)", call -> Casts.cast(call, call.argument(1), named(call)));
    }

    /** Only a constant can be the receiver, since the state holds no class. */
    private static Class<?> named(Call call) {
        return (Class<?>) ((Val.Live) call.argument(0)).object();
    }
}
