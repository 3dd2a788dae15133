package dev.earshot.experiments;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Something that tells the settings of a study apart: a key, a named argument that is swept in its values, or what is
 * left of these values beside that argument.
 */
@NullMarked
public final class GridAxis {
    private final Key key;
    private final String name;
    /** By the value of the key. */
    private final Map<String, String> values;

    private final Map<String, SweptArgument> arguments;
    private final List<String> distinct;

    private GridAxis(Key key, String name, Map<String, String> values, Map<String, SweptArgument> arguments) {
        this.key = key;
        this.name = name;
        this.values = values;
        this.arguments = arguments;
        this.distinct = values.values().stream().distinct().toList();
    }

    /** A key with these values. */
    static GridAxis of(Key key, List<String> texts) {
        Map<String, String> values = new LinkedHashMap<>();
        texts.forEach(text -> values.put(text, text));
        return new GridAxis(key, key.word(), values, Map.of());
    }

    /** @param arguments by the values of the key that sweep an argument with this label */
    static GridAxis ofArgument(Key key, String label, Map<String, SweptArgument> arguments) {
        return new GridAxis(key, key.word() + "." + label, mapped(arguments, SweptArgument::value), arguments);
    }

    private static Map<String, String> mapped(
            Map<String, SweptArgument> arguments, Function<SweptArgument, String> part) {
        Map<String, String> values = new LinkedHashMap<>();
        arguments.forEach((text, argument) -> values.put(text, part.apply(argument)));
        return values;
    }

    /** The key in whose values it varies. */
    public Key key() {
        return key;
    }

    /** The word of the key, and for an argument its label too, as in {@code timeout.factor}. */
    public String name() {
        return name;
    }

    /** Its values, in the order of the file. */
    public List<String> values() {
        return distinct;
    }

    /** Its value in a setting; empty if that does not sweep the argument. */
    public String valueIn(Setting setting) {
        return values.getOrDefault(setting.texts().get(key), "");
    }

    /** As in {@code loss=0.1}. A protocol speaks for itself. */
    public String labelOf(Setting setting) {
        return name.equals(Key.PROTOCOL.word()) ? valueIn(setting) : name + "=" + valueIn(setting);
    }

    /** The argument in the first value of the key that has it; empty if the axis is no argument. */
    public Optional<SweptArgument> argument() {
        return arguments.values().stream().findFirst();
    }

    /** What is left of the key beside the argument. It has no values if the axis is no argument. */
    public GridAxis rest() {
        return new GridAxis(key, key.word(), mapped(arguments, SweptArgument::rest), Map.of());
    }

    /** Whether each of so many values of the key sweeps this argument, and all over the same list. */
    boolean spans(int valuesOfKey) {
        return arguments.size() == valuesOfKey
                && distinct.size() * rest().distinct.size() == valuesOfKey;
    }
}
