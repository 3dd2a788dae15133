package dev.earshot.runtime.node;

import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/**
 * One process of a group whose others run elsewhere. What it has promised survives a crash: it goes on where its
 * journal ends. Thread-safe. Its stages are completed on its own thread, which must not be blocked. An interrupt flag
 * that a callback leaves there is ignored.
 *
 * <p>Those who use the group number its instances, from 1 and roughly in order. Each process takes part in an instance
 * once, with the first input that it is given for it.
 *
 * @param <I> the inputs of the algorithm
 * @param <O> its results
 */
public final class Member<I, O> implements AutoCloseable {
    private final Node<?> node;

    Member(Node<?> node) {
        this.node = node;
    }

    /** A member for this algorithm, to be {@linkplain MemberBuilder#join started}. */
    public static <I, O, P extends RoundProcess<I, O>> MemberBuilder<I, O, P> of(Supplier<P> algorithm) {
        return new MemberBuilder<>(Protocol.of(algorithm));
    }

    /** The same for an algorithm whose types are not known to the compiler. */
    public static <P extends RoundProcess<?, ?>> MemberBuilder<Object, Object, P> ofAny(Protocol<P> protocol) {
        return new MemberBuilder<>(protocol);
    }

    /**
     * Gives this process its input for the instance, unless it has one. It is safe to propose again, as after a
     * restart.
     *
     * @return its result, once that is in the journal. It fails with a
     *     {@link java.util.concurrent.RejectedExecutionException} if too many instances are undecided or too few
     *     peers have answered about a barred one, a
     *     {@link NoResultException}, a {@link dev.earshot.runtime.core.ProcessFailure}, or a
     *     {@link java.util.concurrent.CancellationException} if the member stops.
     * @throws IllegalArgumentException if the number is below 1, or the input cannot be sent
     */
    public CompletionStage<O> propose(long instance, I input) {
        return propose(0, instance, input);
    }

    /** The same in one of several groups, counted from 0. */
    @SuppressWarnings("unchecked")
    public CompletionStage<O> propose(int group, long instance, I input) {
        return (CompletionStage<O>) node.propose(group, instance, input);
    }

    /**
     * Reads the result of an instance without proposing. If this member has none, it asks the others, for at most two
     * seconds.
     *
     * @return the result, or empty if the {@link ReadQuorum} has none. Under the condition that is stated there, no
     *     member had then reported a result when the read began. It fails with a
     *     {@link java.util.concurrent.RejectedExecutionException} if too few have answered, or under overload: try again
     *     then. It fails with a {@link NoResultException} if there may be a result that is no longer known, or that a
     *     peer may not tell. When the member stops, it fails as a proposal does.
     * @throws IllegalArgumentException if the number is below 1
     * @since 0.7.0
     */
    public CompletionStage<Optional<O>> read(long instance) {
        return read(0, instance);
    }

    /**
     * The same in one of several groups, counted from 0.
     *
     * @since 0.7.0
     */
    @SuppressWarnings("unchecked")
    public CompletionStage<Optional<O>> read(int group, long instance) {
        return node.read(group, instance).thenApply(result -> (Optional<O>) result);
    }

    /**
     * Gives up this member's results of the instances from 1 to this one, also those that are still to be decided. The
     * numbers stay used. Numbers above the highest that this member has used are not affected, nor are the other members.
     *
     * @return a stage that completes once that is in the journal
     * @throws IllegalArgumentException if the number is below 1
     * @since 0.10.0
     */
    public CompletionStage<Void> forget(long last) {
        return forget(0, last);
    }

    /**
     * The same in one of several groups, counted from 0.
     *
     * @since 0.10.0
     */
    public CompletionStage<Void> forget(int group, long last) {
        return node.forget(group, last);
    }

    /**
     * Its results. A subscriber gets those that are remembered, also from before a restart, and each new
     * one, not in the order of their numbers. The member fetches the results of the instances that it has missed. If no
     * peer can tell them, a subscription ends with a {@link NoResultException}. Each publisher reports a gap once, so subscribe
     * to the same one to go on. A subscriber that falls too far behind gets an error too.
     */
    @SuppressWarnings("unchecked")
    public Flow.Publisher<Decision<O>> decisions() {
        GapReader gaps = new GapReader();
        return subscriber -> node.subscribe((Flow.Subscriber<Object>) subscriber, gaps);
    }

    /** Asks for its status. If its disk {@linkplain MemberStatus#isDiskHung hangs}, another thread answers. */
    public CompletionStage<MemberStatus> status() {
        return node.status();
    }

    /** Pauses its messages and timers, for experiments. */
    public void pause(Duration length) {
        node.pause(length);
    }

    /**
     * Completes when the member has stopped. It fails with the reason if the member stopped itself, as on a full disk.
     */
    public CompletionStage<Void> stopped() {
        return node.stopped().minimalCompletionStage();
    }

    /**
     * Leaves the cluster and releases its ports and its journal. It waits for that, unless it is called on the thread
     * of the member.
     */
    @Override
    public void close() {
        node.close();
    }
}
