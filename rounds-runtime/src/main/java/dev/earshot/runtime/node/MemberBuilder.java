package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The settings of a member that the file of its group does not give.
 *
 * @param <I> the inputs of the algorithm
 * @param <O> its results
 * @param <P> its processes
 */
public final class MemberBuilder<I, O, P extends RoundProcess<?, ?>> {
    final Protocol<P> protocol;
    Class<?> values = Integer.class;
    RoundPolicy policy;
    LongFunction<? extends I> joining;
    ReadQuorum readQuorum;
    Consumer<String> notices = MemberLog::info;
    Carrier carrier;
    Disk disk;
    Meters meters;
    Probe<P> probe;
    boolean insecure;
    boolean first;

    MemberBuilder(Protocol<P> protocol) {
        this.protocol = protocol;
    }

    /** Sets the type argument of the algorithm, if it has one. The default is Integer. */
    public MemberBuilder<I, O, P> values(Class<?> type) {
        values = Objects.requireNonNull(type, "values");
        return this;
    }

    /** Overrides the file's round policy. */
    public MemberBuilder<I, O, P> policy(RoundPolicy rounds) {
        policy = Objects.requireNonNull(rounds, "policy");
        return this;
    }

    /** Gives the input for an instance that others began. By default the member waits for a proposal. */
    public MemberBuilder<I, O, P> joining(LongFunction<? extends I> inputs) {
        joining = Objects.requireNonNull(inputs, "joining");
        return this;
    }

    /**
     * Sets who must have answered before a {@linkplain Member#read(long) read} is empty. By default the claims decide, as
     * {@link ReadQuorum} describes.
     *
     * @since 0.9.0
     */
    public MemberBuilder<I, O, P> readQuorum(ReadQuorum quorum) {
        readQuorum = Objects.requireNonNull(quorum, "readQuorum");
        return this;
    }

    /** Sets the reader of its notices: that it is up, whom it hears of, why it waits. The default is SLF4J at INFO. */
    public MemberBuilder<I, O, P> notices(Consumer<String> reader) {
        notices = Objects.requireNonNull(reader, "notices");
        return this;
    }

    /** Sets the carrier of its frames. The default is an Akka Cluster in its own actor system. The member closes it. */
    public MemberBuilder<I, O, P> carrier(Carrier frames) {
        carrier = Objects.requireNonNull(frames, "carrier");
        return this;
    }

    /** Overrides the file's place for the journal. The member closes the disk. */
    public MemberBuilder<I, O, P> disk(Disk journal) {
        disk = Objects.requireNonNull(journal, "disk");
        return this;
    }

    /** Overrides the file's port for metrics. The member closes the meters. */
    public MemberBuilder<I, O, P> meters(Meters metrics) {
        meters = Objects.requireNonNull(metrics, "meters");
        return this;
    }

    /**
     * Makes it part of an experiment, which founds its group by itself.
     *
     * @hidden
     */
    @Internal
    public MemberBuilder<I, O, P> probe(Probe<P> experiment) {
        probe = Objects.requireNonNull(experiment, "probe");
        return this;
    }

    /** Whether it may run without TLS on addresses that are not loopback. Then anybody who reaches it can vote. */
    public MemberBuilder<I, O, P> insecure(boolean allowed) {
        insecure = allowed;
        return this;
    }

    /**
     * Whether this start founds the group. Each member needs it once, and waits until all have started with it. It is
     * refused if the member has a journal. Without it, an empty folder counts as a lost one. A member without a journal,
     * or with a {@code MemoryDisk}, does not need it.
     */
    public MemberBuilder<I, O, P> firstStart(boolean founds) {
        first = founds;
        return this;
    }

    /**
     * Starts the process, and returns when it listens. Proposals wait until it is admitted.
     *
     * @param process its name, such as {@code p1}
     * @throws dev.earshot.runtime.core.RefusedException if an address, a certificate, the journal or another member
     *     does not fit
     * @throws dev.earshot.specs.ProtocolException if its states or messages cannot be written as bytes
     */
    public Member<I, O> join(GroupConfig group, String process) {
        return new Member<>(Node.start(this, group, group.indexOf(process)));
    }
}
