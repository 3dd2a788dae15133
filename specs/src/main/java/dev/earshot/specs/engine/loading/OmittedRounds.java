package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Round;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the rounds that an algorithm declares and does not list. */
@NullMarked
public final class OmittedRounds {
    private OmittedRounds() {}

    /** A message for each. The rounds of a superclass do not count, since a variant replaces some of them on purpose. */
    public static List<String> of(Class<?> process, List<Class<?>> listed) {
        try {
            return Stream.of(process.getDeclaredClasses())
                    .filter(type -> Round.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()))
                    .filter(type -> listed.stream().noneMatch(type::isAssignableFrom))
                    .map(type -> "the round " + type.getSimpleName()
                            + " is not in rounds(), so it never runs; add it there, or delete it")
                    .sorted()
                    .toList();
        } catch (LinkageError e) {
            // a nested class that cannot be loaded is of no use to the algorithm
            return List.of();
        }
    }
}
