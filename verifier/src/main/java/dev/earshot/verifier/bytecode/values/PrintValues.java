package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.transition.Datum;
import org.jspecify.annotations.NullMarked;

/**
 * The values that serve only for printing. Nothing is known of them but their class, and that they are not null. Each is a
 * {@link Val.Clash}, so every use is refused unless the reader of prints admits it.
 */
@NullMarked
public final class PrintValues {
    /** Any string. */
    public static final Val TEXT =
            new Val.Clash("a computed string can only be printed or logged; for other uses, take an enum or a record");

    /** A {@link StringBuilder} with any content. */
    public static final Val BUILDER =
            new Val.Clash("this use of a StringBuilder is not supported; only append to it, and print or log it");

    /** {@code System.out}, {@code System.err}, or a logger from a factory. */
    public static final Val SINK = new Val.Clash(
            "this use of a logger or stream is not supported; call its plain methods, as in LOG.info(\"x = {}\", x) or System.out.println(x)");

    private PrintValues() {}

    public static boolean isOne(Val value) {
        return value instanceof Val.Clash && (value.equals(TEXT) || value.equals(BUILDER) || value.equals(SINK));
    }

    /** Whether the value is some string, and not null. */
    public static boolean isString(Val value) {
        return value.equals(TEXT)
                || (value instanceof Val.Live live && live.object() instanceof String)
                || (value.datum() instanceof Datum.Atom atom && atom.type() == String.class);
    }
}
