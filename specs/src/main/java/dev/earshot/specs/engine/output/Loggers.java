package dev.earshot.specs.engine.output;

import dev.earshot.specs.engine.loading.ClassOrigin;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Recognises the loggers of SLF4J, {@link System#getLogger} and {@code java.util.logging}. They are no part of a state. */
public final class Loggers {
    private static final String SLF4J = "org.slf4j.Logger";

    private Loggers() {}

    /** Whether this is the name of a type that a logger is declared with. */
    public static boolean isType(String name) {
        return name.equals(SLF4J) || name.equals("java.lang.System$Logger") || name.equals("java.util.logging.Logger");
    }

    /** Whether the method, as a class file names it, gives the logger for a name or a class. */
    public static boolean isFactory(String owner, String name, String descriptor) {
        return name.equals("getLogger")
                && Set.of("org/slf4j/LoggerFactory", "java/lang/System", "java/util/logging/Logger")
                        .contains(owner)
                && (descriptor.startsWith("(Ljava/lang/String;)") || descriptor.startsWith("(Ljava/lang/Class;)"));
    }

    /** Whether the field is final, and declared as a logger. */
    public static boolean isField(Field field) {
        return Modifier.isFinal(field.getModifiers()) && isType(field.getType().getName());
    }

    /**
     * Whether the value of such a field is of the class that its factory hands out. An author's own implementation is
     * ordinary code, which may hold state.
     */
    public static boolean isFromFactory(Field field, @Nullable Object value) {
        if (value == null || !isField(field)) {
            return false;
        }
        Class<?> type = value.getClass();
        if (type.getClassLoader() == null || ClassOrigin.isOfSlf4j(type.getName())) {
            return true;
        }
        String name = field.getDeclaringClass().getName();
        if (field.getType() == System.Logger.class) {
            return type == System.getLogger(name).getClass();
        }
        if (field.getType() == Logger.class) {
            return type == Logger.getLogger(name).getClass();
        }
        try {
            Class<?> factory =
                    Class.forName(SLF4J + "Factory", true, field.getType().getClassLoader());
            return type
                    == factory.getMethod("getLogger", String.class)
                            .invoke(null, name)
                            .getClass();
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
