package dev.earshot.runtime.core;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.api.Internal;

/**
 * Prescribes for one process what the network and randomness would otherwise decide. Its rounds close when they are
 * complete, and for no other reason; it goes on after its result until the script ends. The machine's driver withholds
 * the messages that the process must not hear.
 *
 * @hidden
 */
@Internal
public interface Script {
    /** The coordinators that the processes agree on. */
    Coordinators coordinators();

    /** The coins of the process. */
    Coins coins();

    /** Whether the process hears in the round what it sends to itself. */
    boolean hearsItself(int round);

    /**
     * Whether the process has heard of every process that the script lists for the round; false once the script has
     * ended.
     */
    boolean isComplete(int round, PidSet heard);
}
