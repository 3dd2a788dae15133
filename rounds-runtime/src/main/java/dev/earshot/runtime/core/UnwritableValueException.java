package dev.earshot.runtime.core;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A step has made a value that cannot be sent or stored. No code of the algorithm has thrown, so lock-step takes that
 * step.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UnwritableValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param task what the process cannot do, as in {@code send a message} */
    public UnwritableValueException(String task, RuntimeException cause) {
        this(task, cause.getMessage(), cause);
    }

    /** The same with a reason of its own. */
    public UnwritableValueException(String task, @Nullable String reason, @Nullable RuntimeException cause) {
        super("cannot " + task + ": " + reason, cause);
    }
}
