package dev.earshot.runtime.akka;

import akka.actor.typed.ActorSystem;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.SendableValues;
import dev.earshot.runtime.member.SerialisingTransport;
import dev.earshot.runtime.member.Transport;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * How a group is to run; everything has a default.
 *
 * @param <I> the inputs of the algorithm
 * @param <O> its results
 */
public final class GroupBuilder<I, O> {
    /** How many instances may be in flight by default. */
    public static final int MOST_INSTANCES = 1 << 16;

    final int n;
    final Protocol<?> protocol;
    RoundPolicy policy = RoundPolicy.of(TimeoutPolicy.elastic(Duration.ofMillis(50), 1.5, Duration.ofSeconds(2)));
    Faults faults = Faults.seeded(0);
    /** Null for never. */
    Duration suspectAfter = RuleSet.SILENCE;

    long seed;
    int threads = 1;
    boolean recorded;
    boolean watched;
    int mailBound = 1 << 20;
    int mostInstances = MOST_INSTANCES;
    int archived = 1 << 12;
    UnaryOperator<Transport> through = UnaryOperator.identity();
    /** Null unless messages are serialised. */
    SendableValues sendable;

    GroupBuilder(int n, Protocol<?> protocol) {
        this.n = n;
        this.protocol = Objects.requireNonNull(protocol, "protocol");
    }

    /** Rounds last at most this long. The default is 50 ms, growing to 2 s where that is too short. */
    public GroupBuilder<I, O> timeout(Duration timeout) {
        policy = policy.withTimeouts(TimeoutPolicy.fixed(timeout));
        return this;
    }

    /** How rounds are run. */
    public GroupBuilder<I, O> policy(RoundPolicy rounds) {
        policy = Objects.requireNonNull(rounds, "policy");
        return this;
    }

    /** What happens to messages from the start. */
    public GroupBuilder<I, O> faults(Faults network) {
        faults = Objects.requireNonNull(network, "faults");
        return this;
    }

    /**
     * Rounds stop waiting for a process that nobody has heard for this long, if the algorithm allows any heard-of sets; a
     * second by default. Processes send heartbeats every 250 ms, so a shorter time makes them suspect live ones.
     */
    public GroupBuilder<I, O> suspectAfter(Duration silence) {
        if (silence.isNegative()) {
            throw new IllegalArgumentException(
                    "suspectAfter = " + DurationText.of(silence) + "; expected zero or longer");
        }
        suspectAfter = silence;
        return this;
    }

    /** No heartbeats are sent, and rounds wait for a silent process until their timeouts. */
    public GroupBuilder<I, O> neverSuspect() {
        suspectAfter = null;
        return this;
    }

    /** The seed of all coin tosses; 0 by default. */
    public GroupBuilder<I, O> seed(long coins) {
        seed = coins;
        return this;
    }

    /** How many threads the processes share, {@code count >= 1}; one by default, which wastes the least. */
    public GroupBuilder<I, O> threads(int count) {
        threads = atLeast("threads", count);
        return this;
    }

    /** Every instance is recorded, states included; see {@link Decisions#record}. */
    public GroupBuilder<I, O> recorded() {
        recorded = true;
        return this;
    }

    /** The claims of the algorithm are watched in every instance; one that is false ends it. */
    public GroupBuilder<I, O> watched() {
        watched = true;
        return this;
    }

    /** At most this many round messages wait in a mailbox; further ones are lost; about a million by default. */
    public GroupBuilder<I, O> mailBound(int messages) {
        mailBound = atLeast("mailBound", messages);
        return this;
    }

    /**
     * Limits the instances in flight; further proposals are rejected. Also limits the live instances at a process;
     * beyond the limit, lingering ones leave early. 65,536 by default.
     */
    public GroupBuilder<I, O> mostInstances(int count) {
        mostInstances = atLeast("mostInstances", count);
        return this;
    }

    /**
     * The results of this many past instances are kept for processes that come too late; 4,096 by default. Those that
     * some process still lacks are kept in any case.
     */
    public GroupBuilder<I, O> archived(int results) {
        archived = atLeast("archived", results);
        return this;
    }

    /**
     * Serialises and deserialises every message, as between machines. This costs more, but shows whether the algorithm
     * sends what no member could. Such a step fails its process in that instance.
     *
     * @param values the value type, if the algorithm has a type parameter; ignored otherwise
     * @throws ProtocolException if a declared message type cannot be serialised
     */
    public GroupBuilder<I, O> serialised(Class<?> values) {
        MessageCodec codec = MessageCodec.of(protocol, values);
        sendable = new SendableValues(codec, Codec.ofOutputs(protocol, values), values);
        through = transport -> new SerialisingTransport(codec, transport);
        return this;
    }

    private static int atLeast(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " = " + value + "; at least 1 is needed");
        }
        return value;
    }

    /**
     * Starts the processes.
     *
     * @throws RefusedException if the algorithm cannot be run like this
     */
    public Group<I, O> start() {
        return startIn(null);
    }

    /**
     * Starts the processes in the application's system, on {@code earshot.rounds-dispatcher}. Neither this nor
     * {@link Group#stop} blocks, so an actor may call them. The group stops in coordinated shutdown, and never
     * terminates the system.
     *
     * @throws RefusedException if the algorithm cannot be run like this, or {@link #threads} is above 1
     */
    public Group<I, O> start(ActorSystem<?> system) {
        Objects.requireNonNull(system, "system");
        if (threads != 1) {
            throw new RefusedException("threads = " + threads
                    + " is for a group with its own actor system; configure earshot.rounds-dispatcher instead");
        }
        return startIn(system);
    }

    private Group<I, O> startIn(ActorSystem<?> system) {
        ProcessContext.check(protocol, n, policy);
        if (faults.journals().isPresent()) {
            throw new RefusedException(
                    "a group in one JVM has no journals; simulate crash-recovery with Simulation, or deploy members");
        }
        return Group.start(this, protocol, system);
    }
}
