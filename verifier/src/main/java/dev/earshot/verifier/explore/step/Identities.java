package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.explore.state.Refinement;

/** Process identities in states and messages, which would have to be renamed with the processes. */
final class Identities {
    private Identities() {}

    /**
     * Refuses a value that names processes, or of which that cannot be seen.
     *
     * @throws Refinement if it does
     */
    static void refuse(Object value) {
        if (value instanceof Pid || value instanceof PidSet || value instanceof PidMap) {
            throw new Refinement.Named();
        }
        if (CompositeValues.isComposite(value)) {
            for (Object part : CompositeValues.of(value)) {
                refuse(part);
            }
        }
    }
}
