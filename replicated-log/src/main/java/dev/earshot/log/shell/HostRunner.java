package dev.earshot.log.shell;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.net.MemberNetwork;
import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.replica.ReplicaHost;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.store.DiskStore;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.MemoryStore;
import dev.earshot.runtime.codec.AliasCodec;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link ReplicaHost} on a {@link HostEventLoop}, from its start to its end. Only the loop calls it, unless a method says so.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class HostRunner implements HostPorts, MemberNetwork.Listener {
    private record Arrival(String from, LogFrame frame) {}

    final AtomicLong snapshots = new AtomicLong();
    final AtomicLong syncs = new AtomicLong();

    private final String name;
    private final HostSetup setup;
    private final HostEventLoop loop;
    private final FrameTransport transport;
    private final RequestByteBudget budget;
    private final ExecutorService syncer;
    private final LogStore store;
    private final ReplicaHost host;
    private final @Nullable HostMetrics metrics;
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
    private final Map<String, OpenLog> logs = new HashMap<>();
    private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
    private final CompletableFuture<Void> stopped = new LoopFuture<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final Runnable stepping = this::stepHost;
    private boolean needsStep;
    private boolean hasNoticed;
    private boolean isStopped;
    private long closesBy = Long.MAX_VALUE;
    private int handOvers;
    private volatile @Nullable String refusal;

    private HostRunner(
            String name,
            SortedMap<String, String> founders,
            HostSetup setup,
            HostEventLoop loop,
            FrameTransport transport,
            @Nullable Path folder,
            Founding founding,
            @Nullable Meters meters) {
        this.name = name;
        this.setup = setup;
        this.loop = loop;
        this.transport = transport;
        this.budget = new RequestByteBudget(setup.pendingBytes());
        this.syncer = loop.worker(name + "-sync");
        this.store = folder == null
                ? new MemoryStore(random.nextLong() | 1)
                : DiskStore.open(
                        StorageVolume.of(folder),
                        name,
                        setup.identity(),
                        AliasCodec.isNeeded(setup.protocol().protocol()),
                        founding,
                        random::nextLong,
                        new SyncExecutor(syncer, loop),
                        this::synced,
                        DiskStore.SEGMENT_BYTES);
        try {
            transport.start(this);
            this.host = new ReplicaHost(
                    name, founders, setup.settings(), setup.protocol(), store, this, setup.observer(name));
            this.metrics = meters == null ? null : new HostMetrics(meters, this);
        } catch (RuntimeException e) {
            isStopped = true;
            store.close();
            syncer.shutdown();
            throw e;
        }
        loop.add(this);
        wake();
    }

    /**
     * Starts a host, from any thread. It owns the transport and the meters, and closes them if it cannot start.
     *
     * @param folder of its store; without one it stores nothing
     * @throws RefusedException if the store cannot be opened
     */
    public static HostRunner start(
            String name,
            SortedMap<String, String> founders,
            HostSetup setup,
            HostEventLoop loop,
            FrameTransport transport,
            @Nullable Path folder,
            Founding founding,
            @Nullable Meters meters) {
        return loop.call(() -> {
            try {
                return new HostRunner(name, founders, setup, loop, transport, folder, founding, meters);
            } catch (RuntimeException e) {
                transport.close();
                if (meters != null) {
                    meters.close();
                }
                throw e instanceof UncheckedIOException ? refused(e) : e;
            }
        });
    }

    private static RuntimeException refused(RuntimeException cause) {
        RuntimeException refused = new RefusedException(String.valueOf(cause.getMessage()));
        refused.initCause(cause);
        return refused;
    }

    public String name() {
        return name;
    }

    public HostEventLoop loop() {
        return loop;
    }

    public RequestByteBudget budget() {
        return budget;
    }

    public FrameTransport transport() {
        return transport;
    }

    /** Completes when the store is closed: normally, or exceptionally after a failure. */
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    /** Why it takes no further request, if it is closing or has stopped. Any thread may ask. */
    public @Nullable String refusal() {
        return refusal;
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Counts a snapshot. */
    public void captured() {
        snapshots.incrementAndGet();
    }

    Collection<OpenLog> logs() {
        return logs.values();
    }

    /** Throws if no log can be opened. */
    public void requireRunning() {
        if (refusal != null) {
            throw new RefusedException("cannot open a log: " + refusal);
        }
    }

    /** Opens a log, and recovers it from the store. */
    public OpenLog open(String log, StateMachinePort application, UnaryOperator<byte[]> queries) {
        requireRunning();
        Replica replica;
        try {
            replica = host.open(log, application);
        } catch (IllegalStateException | UncheckedIOException e) {
            throw refused(e);
        }
        OpenLog opened = new OpenLog(log, replica, queries, new LoopFuture<>());
        logs.put(log, opened);
        if (metrics != null) {
            metrics.opened(opened);
        }
        wake();
        return opened;
    }

    /** Closes one log. What waits in it fails. */
    public void close(OpenLog log) {
        if (logs.remove(log.name(), log)) {
            guarded(() -> host.close(log.replica()));
            ended(log, null);
            wake();
        }
    }

    private void ended(OpenLog log, @Nullable Throwable failure) {
        if (metrics != null) {
            metrics.closed(log);
        }
        complete(log.stopped(), failure);
    }

    private static void complete(CompletableFuture<Void> future, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(null);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Takes no further request. The future completes when nothing waits, or after one timeout. */
    public CompletableFuture<Void> drain() {
        if (refusal == null) {
            refusal = name + " is closed";
            closesBy = now() + setup.settings().timeout();
            wake();
        }
        return drained;
    }

    /** Drains, hands over the logs that it leads, and stops. */
    public void close() {
        if (refusal == null) {
            drain().thenRun(this::halt);
            guarded(() -> List.copyOf(logs.values()).forEach(this::handOver));
        }
    }

    private void handOver(OpenLog log) {
        ReplicaStatus position = log.position();
        if (name.equals(position.leader())) {
            position.members().stream()
                    .filter(it -> it.reachable() && it.seated() && it.seat().role() == ConfiguredMember.Role.VOTER)
                    .filter(it -> !it.seat().name().equals(name))
                    .max(Comparator.comparingLong(ReplicaStatus.Member::applied))
                    .ifPresent(next ->
                            log.replica().submit(new HandOver(next.seat().name())));
        }
    }

    /** Stops at once, as a crash would. */
    public void halt() {
        stop(name + " is closed", null);
    }

    /** Stops after a failure of the store, or a throwable that nothing expects. */
    public void fail(Throwable failure) {
        if (!isStopped) {
            boolean isOfDisk = failure instanceof UncheckedIOException;
            String why = name + " has stopped: " + (isOfDisk ? failure.getMessage() : failure.toString());
            setup.report(why, isOfDisk ? null : failure);
            stop(why, setup.failure().apply(why, failure));
        }
    }

    private void stop(String why, @Nullable Throwable failure) {
        if (isStopped) {
            return;
        }
        isStopped = true;
        refusal = why;
        arrivals.clear();
        attempt(() -> host.stop(why));
        attempt(transport::close);
        List.copyOf(logs.values()).forEach(log -> ended(log, failure));
        logs.clear();
        drained.complete(null);
        // behind any snapshot that is being written, which must not outlive the lock on the folder
        loop.background(() -> {
            attempt(store::close);
            syncer.shutdown();
            if (metrics != null) {
                attempt(metrics::close);
            }
            loop.execute(() -> {
                loop.remove(this);
                complete(stopped, failure);
            });
        });
    }

    private void attempt(Runnable part) {
        try {
            part.run();
        } catch (Throwable e) {
            setup.report(name + " did not stop cleanly: " + e, e);
        }
    }

    private void guarded(Runnable work) {
        try {
            if (!isStopped) {
                work.run();
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    private void synced() {
        syncs.incrementAndGet();
        if (loop.events().inEventLoop()) {
            wake();
        } else {
            loop.execute(this::wake);
        }
    }

    void enqueue(String from, LogFrame frame) {
        arrivals.add(new Arrival(from, frame));
        wake();
    }

    boolean needsStep() {
        return needsStep;
    }

    void step() {
        if (!needsStep) {
            return;
        }
        needsStep = false;
        for (Arrival arrival = arrivals.poll(); arrival != null; arrival = arrivals.poll()) {
            receive(arrival.from(), arrival.frame());
        }
        guarded(stepping);
    }

    private void stepHost() {
        host.step();
        if (hasNoticed) {
            hasNoticed = false;
            List.copyOf(logs.values()).forEach(this::seeIfStopped);
        }
        if (closesBy != Long.MAX_VALUE && ((handOvers == 0 && budget.pending() == 0) || now() >= closesBy)) {
            closesBy = Long.MAX_VALUE;
            drained.complete(null);
        }
    }

    /** A replica that stops by itself says so in a notice. */
    private void seeIfStopped(OpenLog log) {
        String why = log.replica().stopped();
        if (why != null && !log.stopped().isDone()) {
            complete(log.stopped(), setup.failure().apply(why, null));
        }
    }

    /** When it needs its next step. If that is due, it is marked for one. */
    long deadline(long now) {
        long deadline = isStopped ? Long.MAX_VALUE : Math.min(host.deadline(), closesBy);
        needsStep |= deadline <= now;
        return deadline;
    }

    @Override
    public void wake() {
        needsStep = true;
        loop.wake();
    }

    @Override
    public void receive(String from, LogFrame frame) {
        try {
            if (!isStopped) {
                host.receive(from, frame);
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    @Override
    public void arriving(String from) {
        host.arriving(from);
    }

    @Override
    public void reconnected(String peer) {
        guarded(() -> host.reconnected(peer));
        wake();
    }

    @Override
    public @Nullable Replica replica(String log) {
        return logs.containsKey(log) ? host.replica(log) : null;
    }

    @Override
    public byte[] query(String log, byte[] query) {
        return Objects.requireNonNull(logs.get(log), "the log is closed")
                .queries()
                .apply(query);
    }

    @Override
    public long now() {
        return loop.now();
    }

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public void send(String to, LogFrame frame) {
        transport.send(to, frame);
    }

    @Override
    public void locate(String member, String address) {
        transport.locate(member, address);
    }

    @Override
    public void background(Runnable work, Runnable then) {
        loop.background(() -> {
            try {
                work.run();
                loop.execute(() -> {
                    guarded(then);
                    wake();
                });
            } catch (Throwable e) {
                loop.execute(() -> fail(e));
            }
        });
    }

    @Override
    public void notice(String line) {
        hasNoticed = true;
        setup.notice(name, line);
    }

    @Override
    public void inform(String line) {
        setup.notice(name, line);
    }

    private final class HandOver implements SessionRequest {
        private final byte[] change;

        HandOver(String to) {
            change = new MembershipChange(MembershipChange.Kind.LEAD, to, "").bytes();
            handOvers++;
        }

        @Override
        public byte[] command() {
            return change;
        }

        @Override
        public RequestChunk.Kind kind() {
            return RequestChunk.Kind.CHANGE;
        }

        @Override
        public void answered(long index, byte[] answer) {
            handOvers--;
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            handOvers--;
        }
    }
}
