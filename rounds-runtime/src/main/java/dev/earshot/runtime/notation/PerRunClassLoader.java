package dev.earshot.runtime.notation;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.model.Context;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Loads a user's classes again, so that one run has their static fields to itself. */
@NullMarked
final class PerRunClassLoader extends ClassLoader {
    private static final Set<Class<?>> IMMUTABLE = Set.of(String.class, Duration.class, Pid.class, PidSet.class);

    /** The folders and jars whose classes are loaded again, and the loader that has them. */
    record Source(ClassLoader parent, Set<String> places) {}

    /** Read once, so that compiling during a study does not change its later runs. Empty for a generated class. */
    private static final ClassValue<byte[]> FILES = new ClassValue<>() {
        @Override
        protected byte[] computeValue(Class<?> type) {
            try (InputStream file =
                    type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                return file == null ? new byte[0] : file.readAllBytes();
            } catch (IOException e) {
                throw new RefusedException(
                        "the file of class " + type.getName() + " cannot be read: " + e.getMessage());
            }
        }
    };

    private final Source source;

    PerRunClassLoader(Source source) {
        super(source.parent());
        this.source = source;
    }

    /** What to load again for each run; empty if neither the class nor its author's other classes have static state. */
    static Optional<Source> neededBy(Class<?> type) {
        List<Class<?>> used = CodeIdentity.classes(type).stream()
                .filter(each -> !isEarshots(each))
                .toList();
        return used.stream().anyMatch(PerRunClassLoader::hasStaticState)
                ? Optional.of(new Source(
                        type.getClassLoader(),
                        used.stream().map(PerRunClassLoader::place).collect(Collectors.toSet())))
                : Optional.empty();
    }

    private static boolean hasStaticState(Class<?> type) {
        try {
            // the fields of an enum's constants are static state too
            return Stream.of(type.getDeclaredFields())
                    .filter(field -> Modifier.isStatic(field.getModifiers()) || Enum.class.isAssignableFrom(type))
                    .anyMatch(field -> !field.isSynthetic() && !isConstant(field));
        } catch (LinkageError e) {
            return true;
        }
    }

    private static boolean isConstant(Field field) {
        Class<?> type = field.getType();
        return Modifier.isFinal(field.getModifiers())
                && (type.isPrimitive() || type.isEnum() || IMMUTABLE.contains(type));
    }

    private static boolean isEarshots(Class<?> type) {
        return type.getName().startsWith("dev.earshot.")
                && List.of(place(Context.class), place(Pid.class)).contains(place(type));
    }

    private static String place(Class<?> type) {
        var code = type.getProtectionDomain().getCodeSource();
        return code == null ? "" : String.valueOf(code.getLocation());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        Class<?> shared = source.parent().loadClass(name);
        if (isEarshots(shared) || !source.places().contains(place(shared))) {
            return shared;
        }
        byte[] bytes = FILES.get(shared);
        return bytes.length == 0 ? shared : defineClass(name, bytes, 0, bytes.length, shared.getProtectionDomain());
    }
}
