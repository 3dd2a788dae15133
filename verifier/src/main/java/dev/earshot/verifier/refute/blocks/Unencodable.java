package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.validation.JavaValues;
import java.util.Optional;
import java.util.function.Supplier;

/** A formula has no meaning for blocks, or its circuit is too large. The search then leaves it out. */
final class Unencodable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unencodable(String what) {
        super(what, null, false, false);
    }

    /**
     * Runs an encoding or decoding on a stack that is deep enough for the terms of many rounds. Empty if it throws this
     * exception, if a number overflows, or if a record's constructor rejects a value.
     */
    static <T> Optional<T> unlessThrown(Supplier<T> computation) {
        try {
            return Optional.of(DeepStack.call(computation));
        } catch (Unencodable | ArithmeticException | JavaValues.Rejected e) {
            return Optional.empty();
        }
    }
}
