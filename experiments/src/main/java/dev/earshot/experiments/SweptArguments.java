package dev.earshot.experiments;

import dev.earshot.runtime.text.UnknownFormException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Collects the named arguments that a study sweeps, and finds the axis that its key {@code x} names. */
@NullMarked
final class SweptArguments {
    /** By key, by label, and by the value of the key. */
    private final Map<Key, Map<String, Map<String, SweptArgument>>> found = new EnumMap<>(Key.class);

    /** Forgets those of a key, since a later line overrides an earlier one. */
    void forget(Key key) {
        found.remove(key);
    }

    /** This value of the key has the argument with this label. */
    void add(Key key, String text, String label, SweptArgument argument) {
        found.computeIfAbsent(key, any -> new LinkedHashMap<>())
                .computeIfAbsent(label, any -> new LinkedHashMap<>())
                .put(text, argument);
    }

    /** An axis for each. */
    List<GridAxis> axes() {
        List<GridAxis> axes = new ArrayList<>();
        found.forEach((key, byLabel) ->
                byLabel.forEach((label, arguments) -> axes.add(GridAxis.ofArgument(key, label, arguments))));
        return axes;
    }

    /** The axis for a key that has these values: its argument if nothing else varies in them, or else the key itself. */
    GridAxis simplest(Key key, List<String> values) {
        return axes().stream()
                .filter(axis -> axis.key() == key
                        && axis.spans(values.size())
                        && axis.values().size() == values.size())
                .findFirst()
                .orElseGet(() -> GridAxis.of(key, values));
    }

    /**
     * The argument that is named {@code timeout.factor}, or just {@code factor}.
     *
     * @throws IllegalArgumentException unless there is exactly one, and every setting has it
     */
    GridAxis named(String name, Map<Key, List<String>> values) {
        List<GridAxis> axes = axes().stream()
                .filter(axis -> axis.name().equals(name) || axis.name().endsWith("." + name))
                .toList();
        if (axes.isEmpty()) {
            throw new UnknownFormException(name);
        } else if (axes.size() > 1) {
            throw new IllegalArgumentException("several keys sweep " + name + "; write "
                    + String.join(" or ", axes.stream().map(GridAxis::name).toList()));
        }
        GridAxis axis = axes.get(0);
        if (!axis.spans(Objects.requireNonNull(values.get(axis.key())).size())) {
            throw new IllegalArgumentException(
                    "not every value of " + axis.key().word() + " sweeps " + name + " over the same list; with x: "
                            + axis.key().word() + ", the plot along-" + axis.name() + " draws the others as baselines");
        }
        return axis;
    }
}
