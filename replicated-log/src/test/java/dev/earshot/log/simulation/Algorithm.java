package dev.earshot.log.simulation;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.protocols.consensus.Paxos;
import dev.earshot.specs.lockstep.Protocol;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The protocols that decide the slots of a run. */
public enum Algorithm {
    SLOT_PAXOS(SlotProtocol::standard),
    LAST_VOTING(() -> SlotProtocol.of(Protocol.of(LastVoting<LogBatch>::new))),
    ONE_THIRD_RULE(() -> SlotProtocol.of(Protocol.of(OneThirdRule<LogBatch>::new))),
    PAXOS(() -> SlotProtocol.of(Protocol.of(Paxos<LogBatch>::new)));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Supplier<SlotProtocol> maker;

    @SuppressWarnings("ImmutableEnumChecker")
    private @Nullable SlotProtocol protocol;

    @SuppressWarnings({"ImmutableEnumChecker", "ThreadLocalUsage"})
    private final ThreadLocal<SlotProtocol> simulated =
            ThreadLocal.withInitial(() -> protocol().onOneThread());

    Algorithm(Supplier<SlotProtocol> maker) {
        this.maker = maker;
    }

    /** The protocol, which is read once. */
    public synchronized SlotProtocol protocol() {
        if (protocol == null) {
            protocol = maker.get();
        }
        return protocol;
    }

    /** The protocol with the fast paths that the verifier grants. */
    public SlotProtocol proved() {
        return proved(protocol());
    }

    private SlotProtocol proved(SlotProtocol plain) {
        return plain.proved(this == SLOT_PAXOS || this == LAST_VOTING ? 2 : 0, true);
    }

    /** One of the two, for a member that runs on this thread. */
    SlotProtocol simulated(boolean isPlain) {
        return isPlain ? simulated.get() : proved(simulated.get());
    }

    /** Whether so many of n voters can decide. */
    boolean isQuorum(int count, int n) {
        return this == ONE_THIRD_RULE ? 3 * count > 2 * n : 2 * count > n;
    }
}
