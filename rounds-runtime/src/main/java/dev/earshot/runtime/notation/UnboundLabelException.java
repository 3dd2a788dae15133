package dev.earshot.runtime.notation;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The label of an argument names no parameter of a user's class. A stored study may have such labels.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UnboundLabelException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final Class<?> type;

    UnboundLabelException(Class<?> type, String message) {
        super(message);
        this.type = type;
    }

    /** The user's class. */
    public Class<?> type() {
        return type;
    }
}
