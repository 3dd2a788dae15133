package dev.earshot.cli.evidence;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the values of running code as a module has them. It shares no code with the printer that it checks. */
final class TlaValues {
    private TlaValues() {}

    /** The variable {@code state} after so many rounds of the run. */
    static String state(RoundSystem system, Trace run, int rounds) {
        List<List<Object>> state = run.states().get(rounds);
        return function(
                IntStream.range(0, state.size()).mapToObj(p -> p + " :> " + process(system, run, state.get(p))));
    }

    private static String process(RoundSystem system, Trace run, List<Object> values) {
        return function(system.variables().stream()
                .map(it -> '"' + it.name().replace('.', '_') + "\" :> "
                        + of(values.get(run.fields().indexOf(it.name())), it.layout())));
    }

    static String of(Object value, Layout layout) {
        if (layout instanceof Layout.Maybe maybe) {
            return maybe.optional()
                    ? ((Optional<?>) value).map(it -> of(it, maybe.content())).orElse("None")
                    : value == null ? "Null" : of(value, maybe.content());
        }
        if (layout instanceof Layout.Plain plain) {
            return plain(value, plain.function().result());
        }
        if (layout instanceof Layout.Product product) {
            return product.components().isEmpty()
                    ? '"' + product.type().getSimpleName() + '"'
                    : "[" + String.join(", ", fields(value, product)) + "]";
        }
        if (layout instanceof Layout.Choice choice) {
            Layout.Case is = choice.cases().stream()
                    .filter(it -> it.type().isInstance(value))
                    .findFirst()
                    .orElseThrow();
            List<String> fields =
                    new ArrayList<>(List.of("class |-> \"" + is.type().getSimpleName() + '"'));
            fields.addAll(
                    is.layout() instanceof Layout.Product product
                            ? fields(value, product)
                            : List.of("value |-> " + of(value, is.layout())));
            return "[" + String.join(", ", fields) + "]";
        }
        if (layout instanceof Layout.Table table) {
            return indexed(((PidMap<?>) value).values(), table.content());
        }
        return layout instanceof Layout.Keyed keyed ? keyed(value, keyed) : set((PidSet) value);
    }

    static String set(PidSet set) {
        List<String> members = new ArrayList<>();
        set.forEach(it -> members.add(Integer.toString(it.index())));
        return "{" + String.join(", ", members) + "}";
    }

    private static String plain(Object value, Sort sort) {
        if (sort instanceof Sort.Enumeration) {
            return '"' + (value instanceof Enum<?> constant ? constant.name() : value.toString()) + '"';
        }
        if (value instanceof Pid process) {
            return Integer.toString(process.index());
        }
        if (value.equals(Integer.MIN_VALUE)) {
            return "(-2147483647 - 1)";
        }
        // the texts that are made up as inputs are v0, v1 and so on
        return value instanceof String text
                ? text.substring(1)
                : value.toString().toUpperCase(Locale.ROOT);
    }

    private static List<String> fields(Object value, Layout.Product product) {
        Object[] parts = CompositeValues.of(value);
        if (product.type().getName().startsWith("java.util.Optional")) {
            return List.of("value |-> "
                    + of(
                            parts.length == 0 ? null : parts[0],
                            product.components().get(0)));
        }
        return IntStream.range(0, parts.length)
                .mapToObj(i -> CompositeValues.name(product.type(), i) + " |-> "
                        + of(parts[i], product.components().get(i)))
                .toList();
    }

    private static String keyed(Object value, Layout.Keyed keyed) {
        if (value instanceof Set<?> set) {
            return set.stream().map(it -> of(it, keyed.key())).collect(Collectors.joining(", ", "{", "}"));
        }
        Layout content = keyed.content().orElseThrow();
        return value instanceof Map<?, ?> map
                ? function(map.entrySet().stream()
                        .map(it -> of(it.getKey(), keyed.key()) + " :> " + of(it.getValue(), content)))
                : indexed(Arrays.asList(CompositeValues.of(value)), content);
    }

    private static String indexed(List<?> values, Layout content) {
        return function(IntStream.range(0, values.size()).mapToObj(i -> i + " :> " + of(values.get(i), content)));
    }

    /** The function with these entries, each as in {@code 0 :> 1}. */
    static String function(Stream<String> entries) {
        return Stream.concat(entries, Stream.of("<<>>")).collect(Collectors.joining(" @@ ", "(", ")"));
    }
}
