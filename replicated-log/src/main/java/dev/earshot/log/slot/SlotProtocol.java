package dev.earshot.log.slot;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.runtime.codec.OutOfBandValueCodecs;
import dev.earshot.specs.Awaiting;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A protocol that is fit to decide slots, and what the log may assume of it. */
public final class SlotProtocol {
    private final Protocol<?> protocol;
    private final int rounds;

    /** Makes the input of the first and the later value, unless a value is the input. */
    private final @Nullable Constructor<?> pair;

    private final int proposal;
    private final FastPaths paths;
    private @Nullable OutOfBandValueCodecs<LogBatch> comparing;
    private @Nullable OutOfBandValueCodecs<LogBatch> shared;

    private SlotProtocol(Protocol<?> protocol, int proposal, FastPaths paths) {
        this.protocol = protocol;
        require(
                protocol.roundOrder().opening() == 0,
                "it is a sequence or has opening rounds, and a slot may begin in any phase;"
                        + " use a consensus algorithm without them");
        this.rounds = protocol.rounds().size();
        this.pair = pair(protocol);
        this.proposal = proposal;
        this.paths = paths;
    }

    private SlotProtocol(SlotProtocol same, FastPaths paths) {
        this.protocol = same.protocol;
        this.rounds = same.rounds;
        this.pair = same.pair;
        this.proposal = same.proposal;
        this.shared = same.shared;
        this.paths = paths;
    }

    private static @Nullable Constructor<?> pair(Protocol<?> protocol) {
        Class<?> input =
                TypeResolver.of(protocol.type(), LogBatch.class).input().raw();
        List<RecordComponent> parts = input.isRecord() ? List.of(input.getRecordComponents()) : List.of();
        if (parts.size() != 2 || !parts.stream().allMatch(it -> it.getGenericType() instanceof TypeVariable<?>)) {
            return null;
        }
        try {
            Constructor<?> canonical = input.getDeclaredConstructor(
                    parts.get(0).getType(), parts.get(1).getType());
            return canonical.trySetAccessible() ? canonical : null;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("a record lacks its canonical constructor", e);
        }
    }

    /** {@link SlotPaxos}, for which the build proves the condition of each fast path. */
    public static SlotProtocol standard() {
        return new SlotProtocol(Protocol.of(SlotPaxos<LogBatch>::new), 1, FastPaths.ALL);
    }

    /**
     * Any consensus protocol over a generic type of values that is safe under all heard-of sets, with the fast
     * paths that need no solver.
     *
     * @throws ProtocolException if it is none, as far as its declarations show
     */
    public static SlotProtocol of(Protocol<?> protocol) {
        if (protocol.type() == SlotPaxos.class) {
            return new SlotProtocol(protocol, 1, FastPaths.ALL);
        }
        SlotProtocol checked = new SlotProtocol(protocol, -1, FastPaths.NONE);
        TypeResolver types = TypeResolver.of(protocol.type(), LogBatch.class);
        checked.require(
                (types.input().raw() == LogBatch.class || checked.pair != null)
                        && types.output().raw() == LogBatch.class,
                "its input and output are not of its type parameter; declare it as LastVoting<V> is");
        checked.require(
                protocol.spec().agreesOnOutput(),
                "it does not claim agreement and irrevocability; add Consensus.claim to its claims, and verify it");
        checked.require(
                !protocol.telling().isForbidden(),
                "it states forbidTelling(), and the members of a log forward the decisions of slots to each other");
        checked.require(
                protocol.spec().synchrony() == Spec.Synchrony.SAFE_ALWAYS && !protocol.isAltered(),
                "its safety rests on assumptions about heard-of sets, which the log does not enforce;"
                        + " use a variant of LastVoting or OneThirdRule");
        checked.require(
                protocol.telling().isOn(),
                "the members of a log forward the decisions of slots to each other, and its claims do not allow for"
                        + " that; add spec.allowTelling() to them, and verify it");
        checked.codecs();
        return IntStream.rangeClosed(3, LogLimits.MEMBERS)
                .filter(n -> checked.refuses(n).isEmpty())
                .mapToObj(checked::tried)
                .findFirst()
                .orElse(checked);
    }

    /**
     * For whoever relies on the protocol's own claims, and has not verified it without their premises.
     *
     * @throws ProtocolException if the claims cover only some inputs
     */
    public void requireAnyInput() {
        List<String> given = protocol.spec().given().stream()
                .map(it -> '"' + it.name() + '"')
                .toList();
        require(
                given.isEmpty(),
                "it is claimed to be safe only given " + String.join(", ", given)
                        + ", and a log has arbitrary inputs; remove that from its claims, and verify it");
    }

    private SlotProtocol tried(int n) {
        try {
            int round = FirstPhaseProbe.proposal(this, n);
            SlotProtocol direct = new SlotProtocol(protocol, round, new FastPaths(round >= 0, false, 0, false));
            return round >= 0
                            && FirstPhaseProbe.forgets(direct, n, FirstPhaseProbe.sample(1), FirstPhaseProbe.sample(0))
                    ? new SlotProtocol(protocol, round, new FastPaths(true, true, 0, false))
                    : direct;
        } catch (RuntimeException e) {
            // code that throws on these inputs gets no fast path; if it throws in a slot, the log says so
            return this;
        }
    }

    /** This protocol with the fast paths whose conditions the verifier has proved. */
    public SlotProtocol proved(int unsynced, boolean polls) {
        return new SlotProtocol(this, new FastPaths(paths.direct(), paths.early(), unsynced, polls));
    }

    /** This protocol with only those of its fast paths that are among the given ones. */
    public SlotProtocol within(FastPaths others) {
        return new SlotProtocol(this, paths.and(others));
    }

    /**
     * This protocol in a log of the given level. At level 1 a member may run 0.4.0, which has no fast path for inputs
     * of one value.
     */
    public SlotProtocol at(int level) {
        return level > 1 || pair != null ? this : new SlotProtocol(this, FastPaths.NONE);
    }

    public FastPaths paths() {
        return paths;
    }

    /** The round whose messages may leave before a sync, or -1. */
    public int earlyRound() {
        return paths.early() ? proposal : -1;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ProtocolException(protocol.name() + " cannot decide the slots of a log: " + otherwise);
        }
    }

    public Protocol<?> protocol() {
        return protocol;
    }

    /** This protocol for members that all run on one thread. They share their codecs, which are costly to make. */
    public SlotProtocol onOneThread() {
        SlotProtocol same = new SlotProtocol(this, paths);
        same.shared = codecs();
        return same;
    }

    /** Codecs for its messages and states, for one thread. */
    public OutOfBandValueCodecs<LogBatch> codecs() {
        return shared == null ? new OutOfBandValueCodecs<>(protocol, LogBatch.class) : shared;
    }

    /** The constraint that rules out a group of n voters, if one does. */
    public Optional<String> refuses(int n) {
        return protocol.brokenConstraint(n);
    }

    /** Whether each decision is known to involve a majority. Reads that write nothing rest on that. */
    public boolean decidesByMajority() {
        return paths.polls();
    }

    /** Who has promised a lease listens only to its holder, which would stall a protocol whose followers talk to each other. */
    public boolean allowsLeases() {
        return paths.polls()
                && IntStream.rangeClosed(3, LogLimits.MEMBERS)
                        .filter(n -> refuses(n).isEmpty())
                        .limit(1)
                        .anyMatch(this::isStar);
    }

    private boolean isStar(int n) {
        try {
            return FirstPhaseProbe.isStar(this, n);
        } catch (RuntimeException e) {
            // as for the other fast paths: the samples must not keep a member from starting
            return false;
        }
    }

    /** Whom the current round of the process waits for, as far as silence can end that. {@link SlotPaxos} needs none. */
    Awaiting awaiting(ProcessHost<?> process) {
        return protocol.type() == SlotPaxos.class
                ? Awaiting.UNKNOWN
                : Awaiting.of(process.current().getClass());
    }

    /** Whether all processes must be offered the leader's input for it to be decided. */
    public boolean needsOffers() {
        return !paths.direct();
    }

    /** Whether the leader may forget this proposal in a crash. For {@link SlotPaxos} that holds of all. */
    boolean mayForget(int n, LogBatch first, LogBatch later) {
        return paths.early() && (protocol.type() == SlotPaxos.class || FirstPhaseProbe.forgets(this, n, first, later));
    }

    /** Whether a step in the round need not be stored, when the state at the start of the other round is. */
    boolean isImplied(int round, int stored) {
        int first = round - round % rounds + rounds - paths.unsynced();
        return round >= first && stored >= first;
    }

    /** Compares them as they would be stored, since a user's {@code equals} may ignore a part. */
    synchronized boolean haveEqualStates(ProcessHost<?> one, ProcessHost<?> other) {
        OutOfBandValueCodecs<LogBatch> codecs = comparing == null ? codecs() : comparing;
        comparing = codecs;
        List<LogBatch> values = new ArrayList<>();
        return Arrays.equals(codecs.writeState(state(one), values), codecs.writeState(state(other), values));
    }

    ProcessHost<?> process(int n, int self) {
        return protocol.host(n, Pid.of(self), ProcessHost.Coordinators.rotating(n), ProcessHost.Coins.none());
    }

    /** The values of the fields of a process. */
    public <P extends RoundProcess<?, ?>> @Nullable Object[] state(ProcessHost<P> host) {
        return fields(host).values(host.process());
    }

    @SuppressWarnings({"unchecked", "UnusedVariable"})
    <P extends RoundProcess<?, ?>> StateFields<P> fields(ProcessHost<P> host) {
        return (StateFields<P>) protocol.fields();
    }

    public int rounds() {
        return rounds;
    }

    Object input(LogBatch first, LogBatch later) {
        try {
            return pair == null ? first : pair.newInstance(first, later);
        } catch (ReflectiveOperationException e) {
            throw new ProtocolException(protocol.name() + " does not accept two values as its input: " + e.getCause());
        }
    }

    /** Whether the round is that of a proposal which a majority can decide without the others. */
    public boolean isFirstProposal(int round) {
        return paths.direct() && round == proposal;
    }

    /** Whether the messages of the round only announce a decision, which the stored state already implies. */
    boolean onlyAnnounces(int round) {
        return round % rounds > rounds - paths.unsynced();
    }
}
