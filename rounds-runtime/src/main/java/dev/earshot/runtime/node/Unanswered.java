package dev.earshot.runtime.node;

import dev.earshot.specs.api.Internal;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.NullMarked;

/**
 * The failure of a read, or of a proposal in a barred instance, that too few peers have answered.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Unanswered {
    private Unanswered() {}

    /** It has the type of an overload, since the caller's remedy is the same. */
    public static RejectedExecutionException failure(long instance) {
        return new RejectedExecutionException("too few members have answered to tell whether instance " + instance
                + " is decided; try again, here or at another member; by default all members must answer, unless the"
                + " algorithm states spec.decidesByMajority()");
    }
}
