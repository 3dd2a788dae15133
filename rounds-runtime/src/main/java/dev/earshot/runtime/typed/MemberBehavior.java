package dev.earshot.runtime.typed;

import akka.Done;
import akka.NotUsed;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import akka.stream.BufferOverflowException;
import akka.stream.javadsl.Source;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.instances.SharingCheck;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.NoResultException;
import dev.earshot.runtime.node.Probe;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.ValueCopier;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the behavior of one process of a group. Its rounds and timers run in the actor, and its journal is written on
 * a blocking dispatcher. The members of a group find each other through the receptionist. What is not set here is read
 * from {@code earshot.member} in the system's configuration.
 *
 * <p>The actor fails with a {@link RefusedException} if its journal cannot be used, or another actor is its process
 * already. Supervise it with a back-off. It stops in coordinated shutdown.
 *
 * <p>This spawns one of n processes, and proposes in instance 1:
 *
 * <pre>{@code
 * var behavior = MemberBehavior.of(LastVoting<String>::new)
 *         .values(String.class)
 *         .sharingProposals()
 *         .create("orders", n, process);
 * var member = context.spawn(behavior, "orders", MemberBehavior.props());
 * member.tell(new MemberBehavior.Propose<>(1, "tea", replyTo));
 * }</pre>
 *
 * @param <I> the inputs of the algorithm
 * @param <O> its results
 * @param <P> its processes
 */
public final class MemberBehavior<I, O, P extends RoundProcess<?, ?>> {
    /** A message to a member, from its own actor system: commands and replies have no serializer. */
    public interface Command<I, O> extends NoSerializationVerificationNeeded {}

    /**
     * Gives the process its input for an instance, unless it has one. It is safe to propose again.
     *
     * @param instance from 1, and roughly in order
     * @param replyTo gets the result once that is in the journal. The errors are {@link RejectedExecutionException}
     *     under overload or if too few peers have answered about a barred instance,
     *     {@link IllegalArgumentException} for a bad number or input, {@link NoResultException},
     *     {@link ProcessFailure}, and {@link CancellationException} if the actor stops, restarts or cannot start.
     */
    public record Propose<I, O>(long instance, I input, ActorRef<StatusReply<Decision<O>>> replyTo)
            implements Command<I, O> {
        /**
         * Copies the input, so that the sender may reuse it, and rejects a missing {@code replyTo}.
         *
         * @throws IllegalArgumentException if the input is or holds what is no value
         */
        @SuppressWarnings("unchecked") // a copy of an input is one
        public Propose {
            Objects.requireNonNull(replyTo, "replyTo");
            try {
                input = (I) ValueCopier.copyOf(input);
            } catch (ProtocolException e) {
                throw new IllegalArgumentException("the input is or holds " + e.getMessage(), e);
            }
        }
    }

    /**
     * Reads the decision of an instance without proposing. If the member has none, it asks the others, for at most two
     * seconds.
     *
     * @since 0.7.0
     */
    public static final class Read<I, O> implements Command<I, O> {
        final long instance;
        final ActorRef<StatusReply<Optional<Decision<O>>>> replyTo;

        /**
         * Reads this instance.
         *
         * @param replyTo gets the decision, or empty if the {@link ReadQuorum} has none. Under the condition that is
         *     stated there, no member had then reported a decision when the read began. The error is a
         *     {@link RejectedExecutionException} if too few have answered: try again then. It is a
         *     {@link NoResultException} if there may be a decision that is no longer known, or that a peer may not tell;
         *     otherwise as for {@link Propose}.
         */
        public Read(long instance, ActorRef<StatusReply<Optional<Decision<O>>>> replyTo) {
            this.instance = instance;
            this.replyTo = Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Gives up this member's decisions of the instances from 1 to the last, also those that are still to be decided. The
     * numbers stay used. Numbers above the highest that this member has used are not affected, nor are the other members.
     *
     * @param replyTo is answered once that is in the journal
     * @since 0.10.0
     */
    public record Forget<I, O>(long last, ActorRef<StatusReply<Done>> replyTo) implements Command<I, O> {
        /** Rejects a missing {@code replyTo}. */
        public Forget {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /** Asks for the member's status. The answer waits only until the journal is open, or the disk is seen to hang. */
    public record GetStatus<I, O>(ActorRef<StatusReply<MemberStatus>> replyTo) implements Command<I, O> {
        /** Rejects a missing {@code replyTo}. */
        public GetStatus {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    private final Protocol<P> protocol;
    private Class<?> values = Integer.class;
    private @Nullable RoundPolicy policy;
    private @Nullable LongFunction<? extends I> joining;
    private boolean sharesProposals;
    private @Nullable Boolean isFirstStart;
    private @Nullable ReadQuorum readQuorum;
    private @Nullable Supplier<? extends Disk> disk;
    private @Nullable Probe<P> probe;

    private MemberBehavior(Protocol<P> protocol) {
        this.protocol = Objects.requireNonNull(protocol, "protocol");
    }

    /** A builder for members that run this algorithm. */
    public static <I, O, P extends RoundProcess<I, O>> MemberBehavior<I, O, P> of(Supplier<P> algorithm) {
        return new MemberBehavior<>(Protocol.of(algorithm));
    }

    /** Starts to build a member for an algorithm whose types are not known to the compiler. */
    public static <P extends RoundProcess<?, ?>> MemberBehavior<Object, Object, P> ofAny(Protocol<P> protocol) {
        return new MemberBehavior<>(protocol);
    }

    /** Sets the type argument of the algorithm, if it has one. The default is Integer. */
    public MemberBehavior<I, O, P> values(Class<?> type) {
        values = Objects.requireNonNull(type, "values");
        return this;
    }

    /** Sets the round policy, in place of {@code earshot.member.timeout}. */
    public MemberBehavior<I, O, P> policy(RoundPolicy rounds) {
        policy = Objects.requireNonNull(rounds, "policy");
        return this;
    }

    /** Gives the input for an instance that others began, in the actor. By default the member waits for a proposal. */
    public MemberBehavior<I, O, P> joining(LongFunction<? extends I> inputs) {
        joining = Objects.requireNonNull(inputs, "joining");
        return this;
    }

    /**
     * Sends each proposal to the other members at once. A member that has no input for the instance joins with it. So
     * consensus decides a lone proposal, and one of several rivals. Set this at every member, in place of
     * {@link #joining}. It does not suit algorithms in which each process needs its own input, such as atomic commit.
     *
     * @since 0.6.0
     */
    public MemberBehavior<I, O, P> sharingProposals() {
        sharesProposals = true;
        return this;
    }

    /**
     * Sets who must have answered before a {@linkplain Read read} is empty. By default the claims decide, as
     * {@link ReadQuorum} describes.
     *
     * @since 0.9.0
     */
    public MemberBehavior<I, O, P> readQuorum(ReadQuorum quorum) {
        readQuorum = Objects.requireNonNull(quorum, "readQuorum");
        return this;
    }

    /** Overrides {@code earshot.member.journal}. Each start of the actor takes a disk, and closes it at its end. */
    public MemberBehavior<I, O, P> disk(Supplier<? extends Disk> journal) {
        disk = Objects.requireNonNull(journal, "disk");
        return this;
    }

    /**
     * Whether this run of the application founds the group, in place of {@code earshot.member.first-start}. Each member
     * needs it once, and waits until all have started with it. It is refused if the member has a journal from an earlier
     * actor system, so a supervisor may restart the actor. Without it, an empty folder counts as a lost one. A member
     * without a journal, or with a {@code MemoryDisk}, does not need it.
     *
     * @since 0.11.0
     */
    public MemberBehavior<I, O, P> firstStart(boolean founds) {
        isFirstStart = founds;
        return this;
    }

    /**
     * Lets a test observe its rounds and inject faults.
     *
     * @hidden
     */
    @Internal
    public MemberBehavior<I, O, P> probe(Probe<P> experiment) {
        probe = Objects.requireNonNull(experiment, "probe");
        return this;
    }

    /**
     * The behavior of one process, to be spawned with {@link #props}. Later changes of this builder do not affect it. A
     * process without an earlier journal votes only after all others have accepted it.
     *
     * @param group a name that is unique in the cluster: lower-case letters, digits and hyphens
     * @param n the size of the group, whatever the size of the cluster
     * @param process from 0 to n - 1
     * @throws IllegalArgumentException if the name or a number is out of range
     * @throws dev.earshot.specs.ProtocolException if inputs, messages or results cannot be written as bytes
     */
    public Behavior<Command<I, O>> create(String group, int n, int process) {
        if (!group.matches("[a-z][a-z0-9-]{0,62}")) {
            throw new IllegalArgumentException("the group is named '" + group
                    + "'; write a lower-case letter and then at most 62 lower-case letters, digits or hyphens");
        }
        if (process < 0 || process >= n) {
            throw new IllegalArgumentException(
                    "there is no process " + process + " in a group of " + n + "; they are numbered from 0 to n - 1");
        }
        MemberSetup<P> setup = new MemberSetup<>(
                group,
                n,
                process,
                protocol,
                values,
                policy,
                joining,
                sharesProposals,
                readQuorum,
                disk,
                isFirstStart,
                probe);
        setup.checkTypes(disk != null);
        if (sharesProposals) {
            SharingCheck.requireConsensus(protocol);
        }
        return Behaviors.setup(context -> {
            try {
                return new RunningMember<>(context, setup).behavior();
            } catch (RuntimeException e) {
                return new FailedStart<>(context, setup.name(), e).behavior();
            } catch (Exception checked) {
                return new FailedStart<>(context, setup.name(), new IllegalStateException(checked)).behavior();
            }
        });
    }

    /** Selects {@code earshot.rounds-dispatcher}, and a bounded mailbox that answers what it has no room for. */
    public static Props props() {
        return MailboxSelector.fromConfig("earshot.member.mailbox")
                .withDispatcherFromConfig("earshot.rounds-dispatcher");
    }

    /**
     * The decisions of a member: those that it retains, and each new one. They are not ordered by instance. The
     * member fetches those that it has missed. The stream fails if no peer has them, and when the member stops or
     * restarts, after it has delivered its backlog. If the member forgets a decision before the stream is run again, that run fails with
     * a {@link DecisionGapException}. {@link #decisionsFrom} goes on across restarts.
     *
     * <p>While the stream is {@code stream-buffer} decisions behind, the member rejects proposals. It still joins the
     * instances of others, so a stream that falls behind by a further {@code stream-buffer + 3 * most-instances} fails
     * with a {@link BufferOverflowException}.
     */
    public static <I, O> Source<Decision<O>, NotUsed> decisions(ActorRef<Command<I, O>> member) {
        return DecisionSubscription.source(member, OptionalLong.empty());
    }

    /**
     * Every decision of the group in the instances from this one on, or a failure that names the gap. The stream goes on
     * when a supervisor restarts the member, and may then repeat decisions. They are not ordered by instance. From its
     * first such stream on, a member learns from the others the decisions that it has missed.
     *
     * <p>The stream delivers its backlog before it fails. It fails when the member stops, with a
     * {@link DecisionGapException} if the member cannot get a decision, and on overflow like {@link #decisions}.
     * The member rejects proposals while the stream is behind by {@code stream-buffer}, or by half of {@code results}.
     *
     * @param first the lowest instance that the reader has not processed; 1 at first
     * @since 0.6.0
     */
    public static <I, O> Source<Decision<O>, NotUsed> decisionsFrom(ActorRef<Command<I, O>> member, long first) {
        if (first < 1) {
            throw new IllegalArgumentException("there is no instance " + first + "; they are numbered from 1");
        }
        return DecisionSubscription.source(member, OptionalLong.of(first));
    }
}
