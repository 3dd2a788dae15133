package dev.earshot.verifier.bytecode;

import java.lang.reflect.Method;
import java.util.function.Supplier;

/** A fault of the reader, for tests of the checks that are to catch one. */
public final class PlantedMisreading {
    private PlantedMisreading() {}

    /** Does the work while the reader takes {@code Math.max} of two integers for {@code Math.min}. */
    public static <T> T maxAsMin(Supplier<T> work) {
        return ReaderMutants.with(math("max"), right -> ReaderMutants.meanings().get(math("min")), work);
    }

    private static Method math(String name) {
        try {
            return Math.class.getMethod(name, int.class, int.class);
        } catch (NoSuchMethodException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
