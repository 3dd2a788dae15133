package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Admission;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.ClientPort;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The thread of a member. In each turn it takes all that has come, lets timers run out, syncs the journal once, and then lets out results
 * and messages. Frames and proposals keep arriving during a sync, and share the next one. Whatever goes wrong in here stops the member.
 */
final class Node<P extends RoundProcess<?, ?>> {
    private static final long HEARTBEAT = TimeUnit.SECONDS.toNanos(1);
    private static final long LONG_WAIT = TimeUnit.SECONDS.toNanos(5);
    /** So many bytes of frames may wait for a turn. */
    private static final int INTAKE = 8 << 20;

    private static final int FRAME_OVERHEAD = 64;

    private final GroupConfig config;
    private final int self;
    private final Notices notices;
    private final ProcessContext<P> context;
    private final Wire wire;
    private final Optional<Tls> tls;
    private final Optional<JournalFile<P>> journal;
    private final Admission admission;
    private final Contacts contacts;
    private final Carrier carrier;
    private final FrameOutbox outbox;
    private final Groups<P> groups;
    private final ClientPort clients;
    private final Subscribers subscribers = new Subscribers();
    /** What closes all that it holds, the last first. */
    private final Deque<Runnable> held;

    private final Thread thread = Daemons.named("earshot-member").newThread(this::run);
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final Semaphore intake = new Semaphore(INTAKE);
    /** Bounds those who wait for an answer. It is wider than the bound on instances, which only the thread can judge. */
    private final Semaphore proposals;

    private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong overflow = new AtomicLong();
    private LongConsumer syncTimes = nanos -> {};
    private LongConsumer decisionTimes = nanos -> {};
    private volatile boolean stopping;
    private long now = System.nanoTime();
    private long nextHeartbeat = now;
    private long saidWaiting = now;

    static <P extends RoundProcess<?, ?>> Node<P> start(MemberBuilder<?, ?, P> settings, GroupConfig config, int self) {
        Deque<Runnable> held = new ArrayDeque<>();
        try {
            Node<P> node = new Node<>(settings, config, self, held);
            node.open(settings);
            return node;
        } catch (RuntimeException | Error e) {
            held.forEach(Runnable::run);
            throw e;
        }
    }

    private Node(MemberBuilder<?, ?, P> settings, GroupConfig config, int self, Deque<Runnable> held) {
        int n = config.n();
        String name = "p" + self;
        this.config = config;
        this.self = self;
        this.held = held;
        this.proposals = new Semaphore(3 * config.mostInstances());
        this.notices = new Notices(self, settings.notices);
        this.context = ProcessContext.of(
                settings.protocol, n, Pid.of(self), settings.policy == null ? config.policy() : settings.policy);
        this.wire =
                new Wire(config.name(), n, config.groups(), settings.protocol, settings.values, settings.probe != null);
        this.tls = config.tls(name, settings.insecure, notices::complain);
        Optional<Disk> disk = Optional.ofNullable(settings.disk)
                .or(() -> config.journal().map(folder -> new FileDisk(folder.resolve(name))));
        disk.ifPresent(it -> held.push(it::close));
        this.journal = disk.map(it -> new JournalFile<>(
                it, wire.owner(self), context, settings.values, Groups.share(config, config.results())));
        byte[] note = journal.map(JournalFile::note).orElse(new byte[0]);
        if (note.length > 0 && settings.first) {
            throw new RefusedException(name + " has run before: its journal is " + disk.orElseThrow()
                    + "; start it without --first-start");
        }
        this.admission =
                new Admission(n, self, wire.identity(), note, settings.first, new SecureRandom(), notices::complain);
        this.contacts = new Contacts(n, self, admission, notices);
        this.carrier = settings.carrier == null ? new ClusterCarrier(config, name, tls) : settings.carrier;
        held.push(carrier::close);
        this.outbox = new FrameOutbox(n, self, wire, admission, carrier, notices);
        LongFunction<?> joining = settings.joining;
        this.groups = new Groups<>(
                config,
                context,
                group -> journal.map(it -> it.of(group)).orElseGet(Journal::none),
                outbox,
                settings.probe,
                joining == null
                        ? null
                        : instance -> wire.input(self, 0, instance, joining.apply(instance))
                                .value(),
                this::told);
        this.clients = new ClientPort(config.members().get(self), tls, config.holders(), wire.owner(self), this::serve);
        held.push(clients::close);
    }

    /** Nothing is written before all that can be refused has been looked at. */
    private void open(MemberBuilder<?, ?, P> settings) {
        Endpoint own = config.members().get(self);

        held.push(this::cancel);
        if (journal.map(it -> it.note().length == 0).orElse(true)) {
            IntStream.range(0, config.n()).forEach(this::compareWith);
        } else {
            compareWith(self);
            Daemons.start(
                    "earshot-comparing",
                    () -> IntStream.range(0, config.n()).filter(q -> q != self).forEach(this::warnOf));
        }
        try {
            if (settings.meters != null || own.metricsPort() != 0) {
                measure(
                        settings.meters != null
                                ? settings.meters
                                : Meters.served(new InetSocketAddress(own.bind(), own.metricsPort())));
            }
        } catch (IOException e) {
            throw own.unbound(own.metricsPort(), e);
        }
        carrier.open(
                this::arrived,
                failure -> tasks.add(() -> {
                    throw failure;
                }));
        notices.say("is up in " + wire.identity() + " at " + own.host() + ":" + own.port()
                + (tls.isPresent() ? ", with TLS" : ", without TLS")
                + (journal.isPresent() ? "" : " and without a journal"));
        groups.at(System.nanoTime());
        if (admission.isAdmitted()) {
            groups.admit(admission.floor());
            journal.ifPresent(this::recover);
        }
        thread.start();
    }

    /** A new member does not start beside one that does not fit. It asks itself too, which checks its own address and certificate. */
    private void compareWith(int process) {
        try {
            Connection.to(process, config.members().get(process), tls, wire.owner(process))
                    .close();
        } catch (IOException e) {
            MemberLog.debug(() -> "p" + process + " does not answer yet: " + e);
        }
    }

    /** One that has run starts all the same, since the others may need it. */
    private void warnOf(int process) {
        try {
            compareWith(process);
        } catch (RefusedException e) {
            notices.complain("finds that " + e.getMessage());
        }
    }

    private void recover(JournalFile<P> file) {
        keep(true);
        file.groups().forEach(group -> groups.recover(group, file.recovered(group)));
        if (groups.highest() > 0) {
            notices.say("has read its journal: instances up to " + groups.highest() + ", "
                    + file.groups().stream()
                            .flatMap(group -> file.recovered(group).live().values().stream())
                            .filter(it -> it.result() == null)
                            .count()
                    + " of them undecided");
        }
    }

    private void measure(Meters meters) {
        held.push(meters::close);
        for (Cause cause : Cause.values()) {
            meters.counter(
                    "rounds",
                    "rounds by what closed them",
                    () -> context.closed(cause),
                    "cause",
                    cause.name().toLowerCase(Locale.ROOT));
        }
        IntStream.rangeClosed(0, config.n())
                .forEach(size -> meters.counter(
                        "heard.of",
                        "rounds by the size of the heard-of set",
                        () -> context.closedWith(size),
                        "size",
                        "" + size));
        meters.counter(
                "late",
                "messages of rounds that had closed",
                () -> context.counts().late());
        meters.counter("dropped", "frames that found no room or no connection", this::dropped);
        meters.counter("refused", "wrong certificates, and forged or malformed frames", this::refused);
        meters.gauge("instances.undecided", "instances without a result", groups::undecided);
        meters.gauge("instances.live", "instances that take up memory", groups::live);
        journal.ifPresent(file -> meters.gauge("journal.bytes", "what a recovery would read", file::size));
        syncTimes = meters.timer("journal.sync", "to write and sync the journal");
        decisionTimes = meters.timer("decision", "from an input to its durable result");
    }

    private void run() {
        Throwable failure = null;
        try {
            for (long next = now; !stopping; ) {
                next = turn(next);
            }
        } catch (Throwable thrown) {
            failure = thrown;
        }
        try {
            cancel();
            subscribers.end(failure);
            held.forEach(Runnable::run);
        } finally {
            if (failure == null) {
                stopped.complete(null);
            } else {
                MemberLog.warn("p" + self + " stops", failure);
                stopped.completeExceptionally(failure);
            }
        }
    }

    private void cancel() {
        stopping = true;
        awaited.forEach(future -> future.cancel(false));
    }

    /** Gives the time of the next turn. */
    private long turn(long due) throws InterruptedException {
        Runnable first = tasks.poll(due - System.nanoTime(), TimeUnit.NANOSECONDS);
        now = System.nanoTime();
        groups.at(now);
        if (first != null) {
            first.run();
        }
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        keep(groups.tick());
        long next = groups.flush();
        boolean heartbeat = now >= nextHeartbeat;
        outbox.flush(heartbeat);
        clients.flush();
        if (heartbeat) {
            nextHeartbeat = now + HEARTBEAT;
            report();
        }
        return Math.min(next, nextHeartbeat);
    }

    private void keep(boolean somethingLeaves) {
        Optional<byte[]> note = admission.toKeep();
        if (journal.isEmpty() || !somethingLeaves && note.isEmpty()) {
            return;
        }
        note.ifPresent(journal.get()::note);
        long before = System.nanoTime();
        if (journal.get().keep()) {
            long after = System.nanoTime();
            syncTimes.accept(after - before);
            groups.at(after);
        }
    }

    private void report() {
        contacts.report(now);
        groups.oldest()
                .filter(it -> it.nanos() > LONG_WAIT && now - saidWaiting > Math.max(LONG_WAIT, it.nanos() / 2))
                .ifPresent(it -> {
                    saidWaiting = now;
                    notices.say("has waited " + TimeUnit.NANOSECONDS.toSeconds(it.nanos()) + " s for instance "
                            + it.instance() + ", the oldest of " + groups.undecided() + ": in round " + (it.round() + 1)
                            + " it has heard of " + it.heard()
                            + "; the others are down, cut off, or have no input for it");
                });
    }

    private void told(Reply reply, long nanos) {
        if (reply.isResult()) {
            decisionTimes.accept(nanos);
            subscribers.tell(reply);
        } else if (reply.kind() == Reply.Kind.FAILED) {
            notices.complain("gives up instance " + reply.instance() + ": " + reply.value());
        }
        MemberLog.debug(() -> "p" + self + " group=" + reply.group() + " instance=" + reply.instance() + " round="
                + (reply.kind() == Reply.Kind.OUTPUT ? reply.number() + 1 : "-") + " " + reply.kind());
    }

    private void arrived(byte[] frame) {
        int room = frame.length + FRAME_OVERHEAD;
        if (intake.tryAcquire(room)) {
            tasks.add(() -> {
                intake.release(room);
                read(frame);
            });
        } else {
            overflow.incrementAndGet();
        }
    }

    private void read(byte[] bytes) {
        Frame frame;
        try {
            frame = wire.read(bytes, admission::proves);
        } catch (MalformedException e) {
            refuse("a frame: " + e.getMessage());
            return;
        }
        if (admission.proves(frame.from(), frame.token())) {
            contacts.heard(frame.from(), now);
        }
        for (Frame.Part part : frame.parts()) {
            if (part instanceof Frame.Hello hello) {
                hello(frame, hello);
            } else if (!admission.isLinked(frame.from())) {
                overflow.incrementAndGet();
            } else if (part instanceof Frame.Messages messages) {
                groups.receive(frame.from(), messages);
            } else if (part instanceof Frame.Input input && input.process() == self) {
                input(input, null);
            }
        }
    }

    private void hello(Frame frame, Frame.Hello hello) {
        admission.hello(frame.from(), frame.token(), hello, groups.highest());
        if (admission.isAdmitted() && !groups.isAdmitted()) {
            notices.say(
                    admission.floor() == 0
                            ? "is admitted"
                            : "is admitted as a new process: it takes no part in instances up to " + admission.floor()
                                    + ", in which it may have voted");
            groups.admit(admission.floor());
        }
        contacts.report(now);
    }

    /** A client has one request at a time with the member, so TCP holds back one that floods it. */
    private void serve(Connection client) throws IOException {
        Consumer<Reply> asker = reply -> client.send(out -> wire.write(reply, out));
        try {
            while (!stopping) {
                List<Frame.Input> inputs = new ArrayList<>();
                AtomicBoolean asked = new AtomicBoolean();
                wire.readRequests(client.read(), inputs::add, () -> asked.set(true));
                ask(() -> {
                            if (asked.get()) {
                                client.send(out -> Wire.write(status(), out));
                            }
                            inputs.forEach(input -> input(input, asker));
                            return null;
                        })
                        .join();
            }
        } catch (MalformedException e) {
            refuse("a client: " + e.getMessage());
        } finally {
            tasks.add(() -> groups.forget(asker));
        }
    }

    /** An input for this process, or one to pass on. */
    private void input(Frame.Input input, Consumer<Reply> asker) {
        if (input.process() == self) {
            groups.propose(input.group(), input.instance(), input.value(), asker);
        } else {
            outbox.add(input.process(), input);
        }
    }

    /** On its own thread. */
    MemberStatus status() {
        return new MemberStatus(
                admission.isAdmitted(),
                admission.floor(),
                groups.highest(),
                groups.undecided(),
                groups.live(),
                groups.oldest().map(Groups.Waiting::round).orElse(-1),
                journal.map(JournalFile::size).orElse(-1),
                refused(),
                dropped(),
                IntStream.range(0, config.n())
                        .mapToObj(q -> new MemberStatus.Peer(contacts.silentMillis(q, now), carrier.hint(q)))
                        .toList());
    }

    private long refused() {
        return refused.get() + tls.map(Tls::refused).orElse(0L);
    }

    private long dropped() {
        return overflow.get() + outbox.dropped() + carrier.dropped();
    }

    private void refuse(String what) {
        refused.incrementAndGet();
        notices.complain("refuses " + what);
    }

    /** Has its thread do the task, which sees that the future is completed. That is cancelled if the member stops first. */
    private <T> CompletableFuture<T> later(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        awaited.add(future);
        future.whenComplete((value, thrown) -> awaited.remove(future));
        if (stopping) {
            future.cancel(false);
        } else {
            tasks.add(() -> task.accept(future));
        }
        return future;
    }

    <T> CompletableFuture<T> ask(Supplier<T> question) {
        return later(future -> future.complete(question.get()));
    }

    CompletableFuture<Object> propose(int group, long instance, Object value) {
        Frame.Input input = wire.input(self, group, instance, value);
        if (!stopping && !proposals.tryAcquire()) {
            return CompletableFuture.failedFuture(busy());
        }
        return later(future -> input(input, reply -> {
            proposals.release();
            switch (reply.kind()) {
                case OUTPUT, LEARNED -> future.complete(reply.value());
                case FAILED -> future.completeExceptionally(ProcessFailure.reported((String) reply.value(), false));
                case ABSENT -> future.completeExceptionally(new NoResultException(instance));
                case BUSY -> future.completeExceptionally(busy());
            }
        }));
    }

    private RejectedExecutionException busy() {
        return new RejectedExecutionException("p" + self + " has " + config.mostInstances()
                + " proposals without a result; wait for some, or raise most-instances");
    }

    void subscribe(Flow.Subscriber<Object> subscriber) {
        ask(() -> {
                    subscribers.add(subscriber, groups.results());
                    return null;
                })
                .exceptionally(cancelled -> {
                    Subscribers late = new Subscribers();
                    late.add(subscriber, List.of());
                    late.end(cancelled);
                    return null;
                });
    }

    void pause(Duration length) {
        tasks.add(() -> groups.pause(length.toNanos()));
    }

    CompletableFuture<Void> stopped() {
        return stopped;
    }

    void close() {
        stopping = true;
        tasks.add(() -> {});
        if (Thread.currentThread() != thread) {
            stopped.exceptionally(failure -> null).join();
        }
    }
}
