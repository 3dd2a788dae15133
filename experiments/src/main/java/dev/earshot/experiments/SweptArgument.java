package dev.earshot.experiments;

import dev.earshot.runtime.notation.QuantityNormaliser;
import org.jspecify.annotations.NullMarked;

/**
 * An argument within the value of a key: {@code backoff(5ms, factor }, {@code 2} and {@code , cap 1s)}.
 *
 * @param value the argument itself
 */
@NullMarked
public record SweptArgument(String before, String value, String after) {
    /** With {@code 20ms} for {@code 20 ms}. */
    SweptArgument canonical() {
        return new SweptArgument(before, QuantityNormaliser.canonical(value), after);
    }

    /** The value of the key with the argument left open, as in {@code backoff(5ms, factor *, cap 1s)}. */
    String rest() {
        return before + "*" + after;
    }
}
