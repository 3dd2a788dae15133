package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Internal;

/**
 * Thrown if bytes do not have the expected format. Nothing of them has been used.
 *
 * @hidden
 */
@Internal
public final class MalformedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** For this reason. */
    public MalformedException(String reason) {
        // whoever sends bytes can cause many, so none has a stack trace
        super(reason, null, false, false);
    }

    MalformedException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
