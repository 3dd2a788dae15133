package dev.earshot.runtime.notation;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Arguments have labels, and the class file has no names to bind them to.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UnnamedParametersException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnnamedParametersException(Class<?> type, String label) {
        super(type.getName() + " was compiled without the names of its parameters, so '" + label
                + "' may be any of them; leave the labels out, or compile it with javac -g");
    }
}
