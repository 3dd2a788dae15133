package dev.earshot.verifier.tla;

import java.util.function.Supplier;

/** Thrown for something that has no text which TLC could evaluate. The message names it. */
final class Unexportable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    Unexportable(String reason) {
        super(reason);
        this.reason = reason;
    }

    String reason() {
        return reason;
    }

    /** The text, or else a refusal that also names the place. */
    static <T> T in(String place, Supplier<T> text) {
        try {
            return text.get();
        } catch (Unexportable e) {
            throw new Unexportable("in " + place + ", " + e.reason);
        }
    }
}
