package dev.earshot.runtime.typed;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.journal.WatchedDisk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.node.NodePorts;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.node.ResultBacklog;
import dev.earshot.runtime.node.Unanswered;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.Forget;
import dev.earshot.runtime.typed.MemberBehavior.GetStatus;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import dev.earshot.runtime.typed.MemberBehavior.Read;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.MemberCondition;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.RoundProcess;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One start of a member's actor, which drives a {@link NodeMachine}. A turn's frames and results are held until the
 * blocking dispatcher has synced its writes, and only then the next turn begins. Seen from outside, that is a machine
 * that waits for its disk.
 */
final class RunningMember<I, O, P extends RoundProcess<?, ?>> implements NodePorts {
    /** After a start that never ran, the next one waits, so that a supervisor without a back-off does not spin. */
    private static final Executor PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private record Opened(NodeMachine<?> machine, Wire wire) {}

    private final ActorContext<Command<I, O>> context;
    private final MemberSetup<P> setup;
    private final int mostOpen;
    private final Executor blocking;
    private final @Nullable WatchedDisk watched;
    private final @Nullable WriteBehindDisk disk;
    private final CompletableFuture<?> predecessor;
    private final DecisionStreams<O> streams;
    private final MemberActorRegistry processes;
    private final MemberWaker<I, O> waker;
    private final MemberDiscovery discovery;
    private final Cancellable shutdownTask;
    private final CompletableFuture<Opened> opened;
    private final CompletableFuture<Done> closed = new CompletableFuture<>();
    private final Set<Request> unanswered = new HashSet<>();
    private final List<Request> waiting = new ArrayList<>();
    private final List<Runnable> held = new ArrayList<>();
    private final List<Runnable> frames = new ArrayList<>();
    private final PendingProposals<Request> askers = new PendingProposals<>();

    /** The machine keeps one copy of this for an instance, however often that is proposed. */
    private final Consumer<Reply> replies = this::replied;

    /** The latest work on the disk. The actor leaves the disk alone until that is done. */
    private CompletableFuture<?> io;

    private long ioSince;
    private @Nullable Throwable cause;
    private boolean started;
    private boolean hasRun;

    /** Whether it was learning before its last turn. The results of that turn count once they are synced. */
    private boolean wasLearning;

    private boolean released;
    private volatile boolean stopping;

    RunningMember(ActorContext<Command<I, O>> context, MemberSetup<P> setup) {
        ActorSystem<?> system = context.getSystem();
        Config config = system.settings().config().getConfig("earshot.member");
        NodeSettings settings = setup.settings(config);
        var nodes = MemberSetup.nodes(config);
        this.context = context;
        this.setup = setup;
        this.mostOpen = 3 * settings.mostInstances();
        var fresh = new DecisionStreams<O>(
                setup.name(),
                MemberSetup.count(config, "stream-buffer"),
                settings.retained(setup.hasJournal(config)),
                mostOpen);
        this.blocking =
                system.dispatchers().lookup(DispatcherSelector.fromConfig(config.getString("journal-dispatcher")));
        this.processes = system.registerExtension(MemberActorRegistry.ID);
        this.predecessor = processes.claim(setup, context.getSelf());
        this.waker = new MemberWaker<>(context);
        Founding founding;
        try {
            Disk given = setup.newDisk(config);
            founding = Founding.of(
                    setup.isFirstStart(config) && !processes.wasAdmitted(setup),
                    given == null || given instanceof MemoryDisk || setup.probe() != null);
            this.watched = given == null ? null : new WatchedDisk(given);
            this.disk = watched == null ? null : new WriteBehindDisk(watched);
            this.shutdownTask = CoordinatedShutdown.get(system)
                    .addCancellableTask(
                            system.settings().config().getString("earshot.shutdown-phase"),
                            "stop " + setup.name(),
                            (Supplier<CompletionStage<Done>>) this::stop);
        } catch (Exception e) {
            // the user's supplier may be in a language without checked exceptions
            waker.close();
            processes.release(setup, predecessor);
            throw e;
        }
        this.streams = processes.takeStreams(setup, fresh);
        this.opened = predecessor.thenApplyAsync(any -> open(settings.with(founding)), blocking);
        this.discovery = new MemberDiscovery(context, setup, nodes, this::arrived);
        this.io = wakeAfter(opened);
        // the phase may be over, and then the task never runs
        if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) {
            stop();
        }
    }

    /** Reads the journal, on the blocking dispatcher. */
    private Opened open(NodeSettings settings) {
        GroupDefinition<P> blueprint = new GroupDefinition<>(
                        setup.group(), setup.n(), 1, setup.protocol(), setup.values(), setup.probe() != null)
                .withReadQuorum(setup.readQuorum());
        return new Opened(
                new NodeMachine<>(blueprint, settings, disk, new SecureRandom(), this, setup.probe()),
                blueprint.wire());
    }

    private CompletableFuture<?> wakeAfter(CompletableFuture<?> work) {
        ioSince = now();
        var unused = work.whenComplete((done, failure) -> waker.wake());
        return work;
    }

    /** The gate is registered only after the journal is open. */
    private void arrived(byte[] frame) {
        if (opened.join().machine().arrived(frame)) {
            waker.wake();
        }
    }

    private CompletionStage<Done> stop() {
        stopping = true;
        waker.wake();
        return closed;
    }

    Behavior<Command<I, O>> behavior() {
        return Behaviors.receive((any, command) -> receive(command), (any, signal) -> onSignal(signal));
    }

    private Behavior<Command<I, O>> receive(Command<I, O> command) {
        if (stopping) {
            MemberMailbox.fail(command, cancelled());
            return waker.isOwn(command) ? Behaviors.stopped() : Behaviors.same();
        }
        try {
            if (command instanceof MemberWaker.Wake) {
                // a turn may throw, which amid the supervisor's stash would drop the rest of it
                if (waker.isOwn(command)) {
                    onWake();
                }
            } else if (command instanceof GetStatus<I, O> question && started) {
                answer(question);
            } else {
                accept(command);
            }
            return Behaviors.same();
        } catch (RuntimeException | Error e) {
            // the machine must not go on, even if the supervisor resumes
            stop();
            cause = e instanceof CompletionException ? e.getCause() : e;
            if (cause instanceof RuntimeException unwrapped) {
                throw unwrapped;
            }
            if (e instanceof StackOverflowError || e instanceof LinkageError) {
                // Akka would terminate the application's system
                throw new IllegalStateException(setup.name() + " has failed: " + e, e);
            }
            throw e;
        }
    }

    private void answer(GetStatus<I, O> question) {
        MemberStatus status = started ? opened.join().machine().status() : statusBeforeStart();
        if (isDiskHung()) {
            status = MemberCondition.DISK_HUNG.shownIn(status, setup.self());
        } else if (wasLearning && !isSynced()) {
            status = MemberCondition.LEARNING.shownIn(status, setup.self());
        }
        question.replyTo().tell(StatusReply.success(status));
    }

    private boolean isSynced() {
        return io.isDone() && !io.isCompletedExceptionally();
    }

    private MemberStatus statusBeforeStart() {
        var unmet = Collections.nCopies(setup.n(), new MemberStatus.Peer(-1, "-"));
        return new MemberStatus(false, 0, 0, 0, 0, -1, 0, 0, 0, unmet);
    }

    /** A start also executes the algorithm for its identity, and that time does not count. */
    private boolean isDiskHung() {
        CompletableFuture<?> awaited = started ? io : predecessor;
        return (!awaited.isDone() && now() - ioSince >= WatchedDisk.HUNG_NANOS)
                || (watched != null && watched.isHung());
    }

    /** Questions for the status wait until the journal is open, unless the disk hangs. */
    private void watchOpening() {
        List<Request> questions =
                waiting.stream().filter(it -> it.command instanceof GetStatus).toList();
        if (isDiskHung()) {
            questions.forEach(Request::begin);
            waiting.removeIf(it -> it.command instanceof GetStatus);
        } else if (!questions.isEmpty()) {
            waker.wakeAt(now() + WatchedDisk.HUNG_NANOS / 10);
        }
    }

    private void accept(Command<I, O> command) {
        if (command instanceof DecisionSubscription<I, O> stream) {
            if (!stream.taken().getAndSet(true)) {
                streams.add(stream);
                waker.wakeAfterOthers();
            }
        } else if (unanswered.size() >= mostOpen && !rejectRepeated()) {
            MemberMailbox.fail(command, busy());
        } else if (command instanceof Propose && streams.isBehind()) {
            MemberMailbox.fail(
                    command,
                    new RejectedExecutionException("a stream of the decisions of " + setup.name()
                            + " is behind; wait until it has caught up, or raise stream-buffer and results"));
        } else {
            Request request = new Request(command);
            unanswered.add(request);
            waiting.add(request);
            waker.wakeAfterOthers();
        }
    }

    private boolean rejectRepeated() {
        Request repeated = askers.removeRepeated();
        if (repeated == null) {
            return false;
        }
        unanswered.remove(repeated);
        MemberMailbox.fail(repeated.command, busy());
        return true;
    }

    private void replied(Reply reply) {
        askers.removeAll(reply.instance()).forEach(request -> request.reply(reply));
    }

    private void onWake() {
        waker.woken();
        if (!io.isDone()) {
            if (!started) {
                watchOpening();
            }
            return;
        }
        io.join();
        if (!held.isEmpty()) {
            // proposals that follow from these results should share the next sync
            emit();
            waker.wakeAfterOthers();
            return;
        }
        discovery.maintain(now());
        NodeMachine<?> machine = opened.join().machine();
        if (started) {
            hasRun = true;
            wasLearning = machine.isLearning();
            machine.begin();
            streams.catchUp(machine);
            waiting.forEach(Request::begin);
            waiting.clear();
        } else {
            // what the journal holds is known to be durable only after this turn
            started = true;
            machine.start();
            waker.wake();
        }
        long next = machine.finish();
        List<Runnable> leaving = List.copyOf(frames);
        frames.clear();
        if (disk != null && disk.isDirty()) {
            // the peers need not wait until this actor has been woken
            io = wakeAfter(
                    CompletableFuture.runAsync(disk::flush, blocking).thenRun(() -> leaving.forEach(Runnable::run)));
        } else {
            leaving.forEach(Runnable::run);
            emit();
            waker.wakeAt(streams.hasBacklog() ? Math.min(next, now() + ResultBacklog.POLL_NANOS) : next);
        }
    }

    private void emit() {
        held.forEach(Runnable::run);
        held.clear();
    }

    private Behavior<Command<I, O>> onSignal(Signal signal) {
        if (!released && (signal instanceof PostStop || signal instanceof PreRestart)) {
            released = true;
            if (started && opened.join().machine().isAdmitted()) {
                processes.admitted(setup);
            }
            boolean isOrderly = started && cause == null;
            RuntimeException reason = cancelled();
            if (streams.interrupt(reason, signal instanceof PreRestart)) {
                processes.leaveStreams(setup, streams);
            }
            processes.release(setup, hasRun || cause == null ? closed : closed.thenRunAsync(() -> {}, PAUSE));
            var unused = io.whenCompleteAsync((done, failure) -> closeDisk(isOrderly && failure == null), blocking);
            waker.close();
            unanswered.forEach(request -> MemberMailbox.fail(request.command, reason));
            if (signal instanceof PreRestart) {
                discovery.close();
            }
        }
        return Behaviors.same();
    }

    private void closeDisk(boolean isOrderly) {
        try (disk) {
            if (isOrderly) {
                opened.join().machine().stop();
            }
        } catch (RuntimeException e) {
            MemberLog.warn(setup.name() + " cannot close its journal", e);
        } finally {
            shutdownTask.cancel();
            closed.complete(Done.done());
        }
    }

    private RuntimeException busy() {
        return new RejectedExecutionException(
                setup.name() + " has too many proposals without a result; wait for some, or raise most-instances");
    }

    private RuntimeException cancelled() {
        var cancelled = new CancellationException(setup.name() + " has stopped"
                + (cause == null ? "; ask again when it is back" : ", because of " + cause));
        cancelled.initCause(cause);
        return cancelled;
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public void send(int to, byte[] frame) {
        frames.add(() -> discovery.send(to, frame));
    }

    @Override
    public void notice(String line) {
        MemberLog.info(setup.group() + ": " + line);
    }

    @Override
    public void warning(String line) {
        MemberLog.warn(setup.group() + ": " + line);
    }

    @Override
    public void outcome(Reply reply, long nanos) {
        if (reply.isResult()) {
            streams.stage(reply.instance(), reply.value());
            held.add(streams::publishNext);
        } else {
            streams.endedWithoutResult();
        }
    }

    /** A command until its answer. Equal commands are different requests. */
    private final class Request {
        final Command<I, O> command;

        Request(Command<I, O> command) {
            this.command = command;
        }

        void begin() {
            if (command instanceof Propose<I, O> propose) {
                propose(propose);
            } else if (command instanceof Read<I, O> read) {
                read(read);
            } else if (command instanceof Forget<I, O> forget) {
                forget(forget);
            } else if (command instanceof GetStatus<I, O> question) {
                unanswered.remove(this);
                answer(question);
            } else {
                unanswered.remove(this);
                context.getSystem().deadLetters().tell(command);
            }
        }

        private void propose(Propose<I, O> propose) {
            Frame.Input input;
            try {
                input = opened.join().wire().input(setup.self(), 0, propose.instance(), propose.input());
            } catch (IllegalArgumentException e) {
                unanswered.remove(this);
                MemberMailbox.fail(propose, e);
                return;
            }
            askers.add(propose.instance(), this);
            opened.join().machine().request(input, replies);
        }

        private void read(Read<I, O> read) {
            try {
                opened.join().wire().requireInstance("read", 0, read.instance);
            } catch (IllegalArgumentException e) {
                unanswered.remove(this);
                MemberMailbox.fail(read, e);
                return;
            }
            opened.join()
                    .machine()
                    .read(0, read.instance, state -> whenDurable(() -> read.replyTo.tell(found(read.instance, state))));
        }

        private void forget(Forget<I, O> forget) {
            try {
                opened.join().wire().requireInstance("forget", 0, forget.last());
            } catch (IllegalArgumentException e) {
                unanswered.remove(this);
                MemberMailbox.fail(forget, e);
                return;
            }
            opened.join()
                    .machine()
                    .giveUp(
                            0,
                            forget.last(),
                            () -> whenDurable(() -> forget.replyTo().tell(StatusReply.ack())));
        }

        private StatusReply<Optional<Decision<O>>> found(long instance, InstanceState state) {
            if (state.kind() == InstanceState.Kind.UNANSWERED) {
                return StatusReply.error(Unanswered.failure(instance));
            }
            return state.kind() == InstanceState.Kind.GONE
                    ? StatusReply.error(NodeMachine.noResult(instance))
                    : StatusReply.success(
                            Optional.ofNullable(state.result()).map(it -> streams.decision(instance, it)));
        }

        void reply(Reply reply) {
            whenDurable(() -> ((Propose<I, O>) command).replyTo().tell(translated(reply)));
        }

        private StatusReply<Decision<O>> translated(Reply reply) {
            return switch (reply.kind()) {
                case OUTPUT, LEARNED -> StatusReply.success(streams.decision(reply.instance(), reply.value()));
                case FAILED -> StatusReply.error(ProcessFailure.reported((String) reply.value(), false));
                case ABSENT -> StatusReply.error(NodeMachine.noResult(reply.instance()));
                case BUSY -> StatusReply.error(reply.isUnanswered() ? Unanswered.failure(reply.instance()) : busy());
            };
        }

        private void whenDurable(Runnable answer) {
            held.add(() -> {
                unanswered.remove(this);
                answer.run();
            });
        }
    }
}
