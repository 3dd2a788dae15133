package dev.earshot.verifier.bytecode.library;

import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.logging.Level;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * The kinds of library method that print, log, or build a text for that. None gives a result that a state may depend on.
 *
 * <p>A method is recognised by the class that the call names, so SLF4J need not be on Earshot's class path.
 */
@NullMarked
public enum PrintMethod {
    /** Gives a logger. */
    FACTORY,
    /** Tells whether a level is enabled. */
    LEVEL_TEST,
    /** Writes the text of its arguments, and of what a supplier among them gives. */
    WRITE,
    /** Writes the arguments of a format of {@link java.util.Formatter}. */
    WRITE_FORMATTED,
    /** Gives the text of its arguments. */
    TEXT,
    /** Gives the text for a format of {@link java.util.Formatter}. */
    FORMATTED_TEXT,
    /** Appends the text of its argument to a {@link StringBuilder}. */
    APPEND;

    /** The parameter types that need no further rule. A marker, a resource bundle or a {@code char[]} would. */
    private static final Pattern PARAMETER = Pattern.compile("(boolean|int|long|java.lang.Object)(\\[])?|char|double"
            + "|java.lang.(String|Class|System.Logger.Level)|java.util.(logging.Level|function.Supplier)");

    /** The kind of the method that a call names; null if it is none of these. */
    public static @Nullable PrintMethod of(String internalOwner, String name, String descriptor) {
        PrintMethod kind = named(internalOwner, name, descriptor);
        return kind != null
                        && Stream.of(Type.getArgumentTypes(descriptor))
                                .allMatch(type ->
                                        PARAMETER.matcher(type.getClassName()).matches())
                ? kind
                : null;
    }

    private static @Nullable PrintMethod named(String owner, String name, String descriptor) {
        return switch (owner) {
            case "java/io/PrintStream" ->
                switch (name) {
                    case "print", "println", "flush" -> WRITE;
                    case "printf", "format" -> WRITE_FORMATTED;
                    default -> null;
                };
            case "org/slf4j/LoggerFactory", "java/lang/System" -> name.equals("getLogger") ? FACTORY : null;
            case "org/slf4j/Logger" ->
                switch (name) {
                    case "trace",
                            "debug",
                            "info",
                            "warn",
                            "error",
                            "atTrace",
                            "atDebug",
                            "atInfo",
                            "atWarn",
                            "atError" -> WRITE;
                    case "isTraceEnabled", "isDebugEnabled", "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" ->
                        LEVEL_TEST;
                    default -> null;
                };
            case "org/slf4j/spi/LoggingEventBuilder" -> name.equals("log") ? WRITE : null;
            case "java/lang/System$Logger", "java/util/logging/Logger" ->
                switch (name) {
                    case "log",
                            "finest",
                            "finer",
                            "fine",
                            "config",
                            "info",
                            "warning",
                            "severe",
                            "entering",
                            "exiting" -> WRITE;
                    case "isLoggable" -> LEVEL_TEST;
                    case "getLogger", "getGlobal" -> Type.getArgumentCount(descriptor) <= 1 ? FACTORY : null;
                    default -> null;
                };
            case "java/lang/String" ->
                switch (name) {
                    case "valueOf" -> TEXT;
                    case "format", "formatted" -> FORMATTED_TEXT;
                    default -> null;
                };
            case "java/lang/Integer", "java/lang/Long", "java/lang/Boolean", "java/util/Objects", "java/util/Arrays" ->
                (name.equals("toString") || name.equals("deepToString")) && Type.getArgumentCount(descriptor) == 1
                        ? TEXT
                        : null;
            case "java/lang/StringBuilder" -> name.equals("append") ? APPEND : null;
            default -> null;
        };
    }

    /** Whether the field is {@code System.out} or {@code System.err}. */
    public static boolean isStream(Field field) {
        return field.getDeclaringClass() == System.class && field.getType() == PrintStream.class;
    }

    /** Whether the field is a constant for a level of one of the JDK's loggers. */
    public static boolean isLevel(Field field) {
        return field.getDeclaringClass() == field.getType()
                && (field.getType() == System.Logger.Level.class || field.getType() == Level.class);
    }
}
