package dev.earshot.specs.sampling;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The cause of a {@link ProtocolException} that shows no fault of the algorithm: inputs, messages or heard-of sets could
 * not be made up.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class CannotSample extends Exception {
    private static final long serialVersionUID = 1L;

    private CannotSample(String message) {
        super(message, null, false, false);
    }

    static ProtocolException since(String why) {
        return new ProtocolException(why, new CannotSample(why));
    }
}
