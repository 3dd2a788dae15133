package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.classes.Suggestions;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.ExactDoubles;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Ranges;
import dev.earshot.verifier.bytecode.models.ScalarMethodModel;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rarer methods of numbers, options and strings. Most are read from {@link ScalarMethodModel}. */
@NullMarked
final class ScalarMeanings {

    private ScalarMeanings() {}

    static @Nullable Meaning of(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return switch (owner.getSimpleName() + "." + method.getName()) {
            case "OptionalInt.empty", "OptionalLong.empty" -> call -> option(owner, Datum.Maybe.NULL);
            case "OptionalInt.of", "OptionalLong.of" ->
                call -> option(
                        owner,
                        new Datum.Atom(
                                call.term(0, Sort.INT), owner == OptionalInt.class ? Integer.class : Long.class));
            case "OptionalInt.isPresent", "OptionalLong.isPresent" ->
                call -> Val.bool(content(call).isSet());
            case "OptionalInt.isEmpty", "OptionalLong.isEmpty" ->
                call -> Val.bool(Terms.not(content(call).isSet()));
            case "OptionalInt.getAsInt",
                    "OptionalLong.getAsLong",
                    "OptionalInt.orElseThrow",
                    "OptionalLong.orElseThrow" ->
                call -> {
                    call.require(content(call).isSet(), "the option is present where " + call.name() + "() is called");
                    return Val.of(call.term(content(call).target(), Sort.INT), method.getReturnType());
                };
            case "Math.floor", "Math.ceil", "Math.round" -> ExactDoubles::rounded;
            case "Math.floorMod" ->
                call -> call.term(1, Sort.INT).equals(Terms.n())
                        ? Val.of(Ranges.modulo(call.term(0, Sort.INT)), method.getReturnType())
                        : Objects.requireNonNull(modelled(method)).of(call);
            // a switch on a string begins with its hash
            case "String.hashCode" -> call -> ofText(call, String::hashCode);
            case "String.length" -> call -> ofText(call, String::length);
            case "String.isEmpty" -> call -> ofText(call, text -> text.isEmpty() ? 1 : 0);
            default -> modelled(method);
        };
    }

    private static @Nullable Meaning modelled(Method method) {
        List<Class<?>> parameters = new ArrayList<>(List.of(method.getParameterTypes()));
        if (!Modifier.isStatic(method.getModifiers())) {
            parameters.add(0, method.getDeclaringClass());
        }
        return modelled(method.getName(), parameters);
    }

    /** Reads the method of the model in place of the call, if it has one. */
    static @Nullable Meaning modelled(String name, List<Class<?>> parameters) {
        return Stream.of(ScalarMethodModel.class.getDeclaredMethods())
                .filter(each -> each.getName().equals(name)
                        && List.of(each.getParameterTypes()).equals(parameters))
                .findFirst()
                .<Meaning>map(model -> call -> call.inline(call.files().code(model)))
                .orElse(null);
    }

    private static Val option(Class<?> type, Datum content) {
        return new Val.Data(new Datum.Product(type, List.of(content)));
    }

    private static Val content(Call call) {
        return new Val.Data(((Datum.Product) call.datum(0)).components().get(0));
    }

    private static Val ofText(Call call, ToIntFunction<String> function) {
        if (!(call.datum(0) instanceof Datum.Atom text && text.term().sort() instanceof Sort.Enumeration texts)) {
            throw Suggestions.unknown(String.class, call.name());
        }
        return new Val.Cases(
                texts.constants().stream()
                        .map(quoted -> new Val.Case(
                                Terms.eq(text.term(), Terms.constant(texts, quoted)),
                                function.applyAsInt(quoted.substring(1, quoted.length() - 1))))
                        .toList(),
                false);
    }
}
