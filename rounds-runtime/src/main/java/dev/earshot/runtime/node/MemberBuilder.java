package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * How a member runs, beyond what the file of its group says.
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

    /** What the algorithm is for, if it has a type parameter; integers unless said. */
    public MemberBuilder<I, O, P> values(Class<?> type) {
        values = Objects.requireNonNull(type, "values");
        return this;
    }

    /** How rounds are run, instead of what the file says. */
    public MemberBuilder<I, O, P> policy(RoundPolicy rounds) {
        policy = Objects.requireNonNull(rounds, "policy");
        return this;
    }

    /** Its input in an instance that it hears of before it has one. Unless said, it waits for a proposal. */
    public MemberBuilder<I, O, P> joining(LongFunction<? extends I> inputs) {
        joining = Objects.requireNonNull(inputs, "joining");
        return this;
    }

    /** Who is told that it is up, whom it hears of, and why it waits; SLF4J at the level INFO unless said. */
    public MemberBuilder<I, O, P> notices(Consumer<String> reader) {
        notices = Objects.requireNonNull(reader, "notices");
        return this;
    }

    /** What carries its frames; an Akka Cluster in an actor system of its own unless said. The member closes it. */
    public MemberBuilder<I, O, P> carrier(Carrier frames) {
        carrier = Objects.requireNonNull(frames, "carrier");
        return this;
    }

    /** Where its journal is, instead of what the file says. The member closes it. */
    public MemberBuilder<I, O, P> disk(Disk journal) {
        disk = Objects.requireNonNull(journal, "disk");
        return this;
    }

    /** Where its metrics go, instead of the port in the file. The member closes them. */
    public MemberBuilder<I, O, P> meters(Meters metrics) {
        meters = Objects.requireNonNull(metrics, "meters");
        return this;
    }

    /** Makes it part of an experiment. */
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
     * Whether the caller vouches that this process has never run. Then it does not wait until all others have accepted it. If it has
     * run, it may vote twice.
     */
    public MemberBuilder<I, O, P> firstStart(boolean vouched) {
        first = vouched;
        return this;
    }

    /**
     * Starts the process, and returns when it listens. Proposals wait until it is admitted.
     *
     * @param process its name, such as {@code p1}
     * @throws dev.earshot.runtime.core.RefusedException if an address, a certificate, the journal or another member does not fit
     * @throws dev.earshot.specs.ProtocolException if its states or messages cannot be written as bytes
     */
    public Member<I, O> join(GroupConfig group, String process) {
        return new Member<>(Node.start(this, group, group.indexOf(process)));
    }
}
