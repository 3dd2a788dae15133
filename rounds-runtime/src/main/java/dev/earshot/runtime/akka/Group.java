package dev.earshot.runtime.akka;

import akka.actor.typed.ActorSystem;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * A group of processes in this JVM that runs instances of one algorithm, many at a time.
 *
 * <pre>{@code
 * try (Group<String, String> group = Group.of(3, () -> new LastVoting<String>()).start()) {
 *     Decisions<String> decisions = group.propose(List.of("a", "b", "c")).toCompletableFuture().join();
 *     System.out.println(decisions.value());
 * }
 * }</pre>
 *
 * <p>Each process is an actor, which all instances share. A timer fires about a tenth of a millisecond late, the time
 * that the system takes to wake a thread, and up to half a millisecond late when many fire. Stages are completed on the
 * threads of the group, so dependent actions must not block (use the {@code …Async} methods of {@link CompletionStage}
 * for work that does).
 *
 * @param <I> the inputs of the algorithm
 * @param <O> its results
 */
public final class Group<I, O> implements AutoCloseable {
    private final RunningGroup<?, O> running;

    private Group(RunningGroup<?, O> running) {
        this.running = running;
    }

    /** A group of n processes of this kind, to be started. */
    public static <I, O, P extends RoundProcess<I, O>> GroupBuilder<I, O> of(int n, Supplier<P> maker) {
        return of(n, Protocol.of(maker));
    }

    /** A group of n processes of this algorithm, to be started. */
    public static <I, O, P extends RoundProcess<I, O>> GroupBuilder<I, O> of(int n, Protocol<P> protocol) {
        return new GroupBuilder<>(n, protocol);
    }

    /** A group of an algorithm whose types are not known here; its inputs must fit all the same. */
    public static GroupBuilder<Object, Object> ofAny(int n, Protocol<?> protocol) {
        return new GroupBuilder<>(n, protocol);
    }

    static <I, O, P extends RoundProcess<?, ?>> Group<I, O> start(
            GroupBuilder<I, O> settings, Protocol<P> protocol, ActorSystem<?> system) {
        return new Group<>(new RunningGroup<>(settings, protocol, system));
    }

    /**
     * Runs one instance with the next number.
     *
     * @param inputs of p0, p1, …; they are copied, so the caller may change them afterwards
     * @return the outcome, as soon as every process that is up has a result and, if the instance is recorded or
     *     watched, has left it. The stage fails with a {@link ClaimBrokenException} if a watched claim was false, a
     *     {@link ProtocolException} if its code threw, a {@link NobodyLeftException} if no process stayed up, a
     *     {@link RejectedExecutionException} if too many instances are under way, an
     *     {@link IllegalArgumentException} if an input can neither be copied nor is known to be immutable, a
     *     {@link CancellationException} if the group is stopped first and no process failed. Completing or cancelling
     *     the stage's future aborts the instance at all processes.
     * @throws IllegalArgumentException if the number of inputs is not n, or one is null though there are inputs of
     *     their type
     */
    public CompletionStage<Decisions<O>> propose(List<? extends I> inputs) {
        return running.propose(inputs);
    }

    /**
     * Runs one instance with the next number and a time limit. When the limit passes, the instance is aborted at all
     * processes, and the stage is completed with a {@link java.util.concurrent.TimeoutException}.
     *
     * @throws IllegalArgumentException if the number of inputs is not n, one is null, or the time is not longer than
     *     zero
     */
    public CompletionStage<Decisions<O>> propose(List<? extends I> inputs, Duration within) {
        return running.propose(inputs, within);
    }

    /**
     * Runs one instance with this number. The number must exceed all earlier ones, so that a late message of an old
     * instance is never mistaken for one of a new instance.
     *
     * @throws IllegalArgumentException if the number is not above the last one, or the number of inputs is not n
     */
    public CompletionStage<Decisions<O>> propose(long instance, List<? extends I> inputs) {
        return running.propose(instance, inputs);
    }

    /**
     * Runs one instance with the next number, and calls back for the result of each process, on that process's thread.
     *
     * @hidden
     */
    @Internal
    public CompletionStage<Decisions<O>> proposeWatching(List<? extends I> inputs, Runnable onResult) {
        return running.proposeWatching(inputs, onResult);
    }

    /** What happens to messages between processes; may be changed at any time. */
    public Faults faults() {
        return running.faults;
    }

    /** The process stops at once and forgets everything, as if its machine lost power. */
    public void crash(Pid process) {
        running.crash(process);
    }

    /**
     * The process comes back without the state it had: it takes no part in instances that were under way, in which it
     * may have voted, and takes part in those proposed from now on.
     */
    public void restart(Pid process) {
        running.restart(process);
    }

    /** The process handles nothing for this long, as in a garbage collection pause; incoming messages wait. */
    public void pause(Pid process, Duration length) {
        running.pause(process, length);
    }

    /** The number of processes. */
    public int n() {
        return running.n;
    }

    /** The number of instances that are not yet decided. */
    public int inFlight() {
        return running.inFlight();
    }

    /**
     * Whether the code of a process threw in some instance. This includes an instance that stays undecided because
     * others wait for that process; it completes, with the failure, when the group is stopped.
     */
    public boolean hasFailed() {
        return running.hasFailed();
    }

    /** The number of pending wake-ups. */
    int alarms() {
        return running.alarms();
    }

    /** Whom the process suspects for their silence. */
    CompletableFuture<PidSet> suspected(int process) {
        return running.suspected(process);
    }

    /** How much claim checking was done in the finished instances, if they are watched. */
    public Looked looked() {
        return running.looked();
    }

    /**
     * The status of p0, p1, …; each answers after handling its current mailbox. The stage fails once the group is
     * stopped.
     */
    public CompletionStage<List<ProcessStatus>> status() {
        return running.status();
    }

    /**
     * Stops all processes. Running instances are cancelled, except that an instance in which a process threw reports
     * that failure. Returns when they have stopped, or at once if called on one of their threads, such as from a
     * dependent action of a stage, or if the actor system is the application's. May be called several times,
     * and from several threads.
     */
    public void stop() {
        running.stop();
    }

    /** The same as {@link #stop}. */
    @Override
    public void close() {
        stop();
    }
}
