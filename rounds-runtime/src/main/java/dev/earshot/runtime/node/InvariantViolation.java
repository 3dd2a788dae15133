package dev.earshot.runtime.node;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * A member has found a fault in Earshot itself, and stops before it acts on it.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class InvariantViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    InvariantViolation(int self, String invariant, long witness) {
        super("p" + self + " stops, since an invariant of Earshot is broken: " + invariant + " (" + witness
                + "); this is a bug in Earshot; keep its journal, start it again, and report this message");
    }
}
