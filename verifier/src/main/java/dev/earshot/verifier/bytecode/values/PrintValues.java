package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.transition.Datum;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The values that serve only for printing. Nothing is known of them but their kind, and only {@link #PLAIN} may be null. Each is a
 * {@link Val.Clash}, so every use is refused unless the reader of prints admits it.
 */
@NullMarked
public final class PrintValues {
    /** Any string. */
    public static final Val TEXT = new Val.Clash(
            "a computed string can only be printed or logged; for other uses, take an enum, a record, or index() of a process");

    /** A {@link StringBuilder} with any content. */
    public static final Val BUILDER =
            new Val.Clash("this use of a StringBuilder is not supported; only append to it, and print or log it");

    /** {@code System.out}, {@code System.err}, or any logger from a factory. */
    public static final Val.Clash SINK = new Val.Clash(
            "this use of a logger or stream is not supported; call its plain methods, as in LOG.info(\"x = {}\", x) or System.out.println(x)");

    /** A string, a number or null, as in {@code vote == null ? "none" : vote}. Making its text runs no code of the author. */
    public static final Val PLAIN = new Val.Clash(
            "this is a string or another value, depending on the path, and so can only be printed or logged");

    private PrintValues() {}

    /** One certain logger, whose level tests give the same answer in each iteration of a loop. */
    public static Val logger(Object logger) {
        return new Val.Clash(SINK.message(), Optional.of(logger));
    }

    public static boolean isSink(Val value) {
        return value instanceof Val.Clash clash && clash.message().equals(SINK.message());
    }

    /** What stands for either of two different values; empty if none does. */
    static Optional<Val> either(Val a, Val b) {
        if (isSink(a) && isSink(b)) {
            return Optional.of(SINK);
        }
        if (isString(a) && isString(b)) {
            return Optional.of(TEXT);
        }
        return (isString(a) && isPlain(b)) || (isPlain(a) && isString(b)) ? Optional.of(PLAIN) : Optional.empty();
    }

    private static boolean isPlain(Val value) {
        return value.equals(PLAIN)
                || (value.target().datum() instanceof Datum.Atom atom
                        && !atom.type().isEnum());
    }

    public static boolean isOne(Val value) {
        return value instanceof Val.Clash
                && (value.equals(TEXT) || value.equals(BUILDER) || value.equals(PLAIN) || isSink(value));
    }

    /** Whether the value is some string, and not null. */
    public static boolean isString(Val value) {
        return value.equals(TEXT)
                || (value instanceof Val.Live live && live.object() instanceof String)
                || (value.datum() instanceof Datum.Atom atom && atom.type() == String.class);
    }
}
