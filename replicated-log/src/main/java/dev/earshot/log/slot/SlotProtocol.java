package dev.earshot.log.slot;

import dev.earshot.log.data.Batch;
import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.runtime.codec.ReferenceCodecs;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A protocol that is fit to decide slots, and what the log may assume of it. */
public final class SlotProtocol {
    private static final int FIRST_PROPOSAL = 1;
    private static final int COMMIT = 3;

    private final Protocol<?> protocol;
    private final boolean isOwn;
    private final int rounds;

    private SlotProtocol(Protocol<?> protocol) {
        this.protocol = protocol;
        this.isOwn = protocol.type() == SlotPaxos.class;
        this.rounds = protocol.rounds().size();
    }

    /** {@link SlotPaxos}. */
    public static SlotProtocol standard() {
        return new SlotProtocol(Protocol.of(SlotPaxos<Batch>::new));
    }

    /**
     * Any consensus protocol over a generic type of values that is safe under all heard-of sets.
     *
     * @throws ProtocolException if it is none, as far as its declarations show
     */
    public static SlotProtocol of(Protocol<?> protocol) {
        SlotProtocol checked = new SlotProtocol(protocol);
        if (!checked.isOwn) {
            checked.require(
                    ReferenceCodecs.mapsValues(protocol, Batch.class),
                    "its input and output are not of its type parameter; declare it as LastVoting<V> is");
            checked.require(
                    protocol.spec().agreesOnOutput(),
                    "it does not claim agreement and irrevocability; add Consensus.claim to its claims, and verify it");
            checked.require(
                    protocol.spec().synchrony() == Spec.Synchrony.SAFE_ALWAYS && !protocol.isAltered(),
                    "its safety rests on assumptions about heard-of sets, which the log does not enforce;"
                            + " take a variant of LastVoting or OneThirdRule");
            checked.codecs();
        }
        return checked;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ProtocolException(protocol.name() + " cannot decide the slots of a log: " + otherwise);
        }
    }

    public Protocol<?> protocol() {
        return protocol;
    }

    /** New codecs for its messages and states, for one thread. */
    public ReferenceCodecs<Batch> codecs() {
        return new ReferenceCodecs<>(protocol, Batch.class);
    }

    /** The constraint that rules out a group of n voters, if one does. */
    public Optional<String> refuses(int n) {
        return protocol.brokenConstraint(n);
    }

    /** Whether each decision is known to involve a majority. Reads that write nothing rest on that. */
    public boolean decidesByMajority() {
        return isOwn;
    }

    /** Whether all processes must be offered the leader's input for it to be decided. */
    public boolean needsOffers() {
        return !isOwn;
    }

    /** Whether the first proposal and decisions may be forgotten in a crash; see {@link SlotPaxos}. */
    public boolean mayForget() {
        return isOwn;
    }

    /** The values of the fields of a process. */
    public <P extends RoundProcess<?, ?>> @Nullable Object[] state(ProcessHost<P> host) {
        return fields(host).values(host.process());
    }

    @SuppressWarnings({"unchecked", "UnusedVariable"})
    <P extends RoundProcess<?, ?>> StateFields<P> fields(ProcessHost<P> host) {
        return (StateFields<P>) protocol.fields();
    }

    int rounds() {
        return rounds;
    }

    Object input(Batch first, Batch later) {
        return isOwn ? new SlotPaxos.Input<>(first, later) : first;
    }

    /** Whether the round is that of a proposal which a majority can decide without the others. */
    public boolean isFirstProposal(int round) {
        return isOwn && round == FIRST_PROPOSAL;
    }

    /** Whether the messages of the round only announce a decision, which the stored state already implies. */
    boolean onlyAnnounces(int round) {
        return isOwn && round % rounds == COMMIT;
    }
}
