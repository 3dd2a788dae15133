package dev.earshot.specs.engine.loading;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The names of rounds in reports. */
@NullMarked
public final class RoundNames {
    private RoundNames() {}

    /** The names of the classes of a phase: {@code Vote}; {@code Echo#2} for the second of a name; {@code Round#3} for an anonymous third round. */
    public static List<String> of(List<Class<?>> phase) {
        List<String> simple = phase.stream().map(Class::getSimpleName).toList();
        return IntStream.range(0, simple.size()).mapToObj(i -> name(simple, i)).toList();
    }

    private static String name(List<String> simple, int index) {
        String name = simple.get(index);
        if (name.isEmpty() || (name.equals("Round") && simple.contains(""))) {
            return "Round#" + (index + 1);
        }
        return Collections.frequency(simple, name) == 1
                ? name
                : name + "#" + Collections.frequency(simple.subList(0, index + 1), name);
    }
}
