package dev.earshot.runtime.instances;

import dev.earshot.runtime.sideline.ConsensusOnInputs;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import org.jspecify.annotations.NullMarked;

/**
 * Admits {@link SharedInputs} only for consensus. A process that takes the input of another ignores its own. That is harmless if
 * any input may be decided, but a commit protocol would commit against a vote of no.
 */
@NullMarked
public final class SharingCheck {
    private SharingCheck() {}

    /** Throws a {@link ProtocolException} unless the algorithm claims that all decide the same input. */
    public static void requireConsensus(Protocol<?> protocol) {
        if (!ConsensusOnInputs.claimsSafety(protocol.spec())) {
            throw new ProtocolException("sharingProposals() lets a process run with the input of another and ignore its"
                    + " own, and " + protocol.name() + " does not claim that any input may be decided; propose at every"
                    + " member or use joining(…) if each process needs its own input, or else claim"
                    + " Consensus.agreement(), Consensus.validity(…) and Consensus.irrevocability(), as"
                    + " Consensus.claim does");
        }
    }
}
