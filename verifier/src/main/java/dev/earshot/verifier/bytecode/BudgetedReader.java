package dev.earshot.verifier.bytecode;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Reads an algorithm within a budget. Calls are inlined, so reading can take exponentially longer than running.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class BudgetedReader {
    private BudgetedReader() {}

    /**
     * Runs the checkpoint before each call that is read; what it throws ends the reading. The result has no system to be proved.
     *
     * @param told the names of the claims that are also read as they are evaluated on told results
     */
    public static Reading of(Protocol<?> protocol, Set<String> told, Runnable checkpoint) {
        return Reader.create().read(protocol, told, checkpoint);
    }
}
