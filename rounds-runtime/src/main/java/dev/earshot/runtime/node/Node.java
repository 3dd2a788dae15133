package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.journal.WatchedDisk;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.ClientPort;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.RoundProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The shell of a deployed member: it gives a {@link NodeMachine} a thread, a clock, a disk, sockets and metrics. */
final class Node<P extends RoundProcess<?, ?>> implements MemberThread.Turns, NodePorts {
    private final GroupConfig config;
    private final int self;
    private final Notices notices;
    private final Optional<Tls> tls;
    private final NodeMachine<P> machine;
    private final Consumer<String> reader;
    private final MemberThread thread;
    private final Carrier carrier;
    private final Requests requests;
    private final StatusRequests statuses;
    private final Telemetry telemetry;
    private final ClientPort clients;
    private final Subscribers subscribers = new Subscribers();
    /** Closes the resources of the member, the newest first. */
    private final Deque<Runnable> held;

    /** No turn finishes before this time, so frames and timers wait, and nothing leaves. */
    private long pausedUntil = System.nanoTime();

    static <P extends RoundProcess<?, ?>> Node<P> start(MemberBuilder<?, ?, P> settings, GroupConfig config, int self) {
        // also starts SLF4J, which complains if two threads do that at once
        MemberLog.debug(() -> "p" + self + " starts");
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
        this.thread = new MemberThread(self);
        this.reader = settings.notices;
        this.notices = new Notices(self, this::notice, this::warning, this::now);
        RoundPolicy policy = settings.policy == null ? config.policy() : settings.policy;
        ProcessContext.check(settings.protocol, n, policy);
        GroupDefinition<P> blueprint = new GroupDefinition<>(
                        config.name(), n, config.groups(), settings.protocol, settings.values, settings.probe != null)
                .withReadQuorum(settings.readQuorum);
        this.tls = config.tls(name, settings.insecure, notices::complain);
        Optional<WatchedDisk> disk = Optional.ofNullable(settings.disk)
                .or(() -> config.journal().map(folder -> new FileDisk(folder.resolve(name))))
                .map(WatchedDisk::new);
        disk.ifPresent(it -> held.push(it::close));
        boolean isOwnStorage = disk.isEmpty() || settings.disk instanceof MemoryDisk || settings.probe != null;
        this.machine = new NodeMachine<>(
                blueprint,
                new NodeSettings(
                        self,
                        Founding.of(settings.first, isOwnStorage),
                        policy,
                        config.mostInstances(),
                        config.results(),
                        NodeSettings.INTAKE,
                        JournalFile.FILE_BYTES,
                        settings.joining),
                disk.orElse(null),
                new SecureRandom(),
                this,
                settings.probe);
        this.carrier =
                settings.carrier == null ? new ClusterCarrier(config, name, tls, notices::complain) : settings.carrier;
        held.push(carrier::close);
        this.telemetry = new Telemetry(
                machine,
                carrier,
                () -> notices.refused() + tls.map(Tls::refused).orElse(0L));
        this.statuses = new StatusRequests(
                self,
                machine,
                thread,
                telemetry::status,
                () -> disk.filter(WatchedDisk::isHung).isPresent());
        this.requests =
                new Requests(self, config.mostInstances(), blueprint.wire(), machine, thread, notices, statuses::ask);
        this.clients = new ClientPort(
                config.members().get(self),
                tls,
                config.holders(),
                Greeting.of(self, machine.identity()).text(),
                requests::serve);
        held.push(clients::close);
    }

    /** Runs every check that can refuse the start before it writes anything. */
    private void open(MemberBuilder<?, ?, P> settings) {
        Endpoint own = config.members().get(self);

        held.push(thread::cancel);
        if (machine.isNew()) {
            IntStream.range(0, config.n()).forEach(this::compareWith);
        } else {
            compareWith(self);
            Daemons.start(
                    "earshot-comparing",
                    () -> IntStream.range(0, config.n()).filter(q -> q != self).forEach(this::warnOf));
        }
        try {
            if (settings.meters != null || own.metricsPort() != 0) {
                Meters meters = settings.meters != null
                        ? settings.meters
                        : Meters.served(new InetSocketAddress(own.bind(), own.metricsPort()));
                held.push(meters::close);
                telemetry.measure(meters);
            }
        } catch (IOException e) {
            throw own.unbound(own.metricsPort(), e);
        }
        carrier.open(
                this::arrived,
                failure -> thread.execute(() -> {
                    throw failure;
                }));
        notices.say("is up in " + machine.identity() + " at " + own.host() + ":" + own.port()
                + (tls.isPresent() ? ", with TLS" : ", without TLS")
                + (machine.journalBytes() >= 0 ? "" : " and without a journal"));
        machine.start();
        thread.start(this);
    }

    /**
     * A new member does not start beside one that does not fit. It asks itself too, which checks its own address and
     * certificate.
     */
    private void compareWith(int process) {
        Endpoint where = config.members().get(process);
        String who = "p" + process + " at " + where.host() + ":" + where.clientPort();
        try (Connection connection = Connection.to(process, where, tls, Wire.owner(process, config.name()))) {
            connection.greeting().differenceForMember(machine.identity()).ifPresent(difference -> {
                throw new RefusedException(who + " does not fit: " + difference);
            });
        } catch (RefusedException e) {
            // the carrier waits for a name that does not resolve yet
            if (!(e.getCause() instanceof UnknownHostException)) {
                throw e;
            }
        } catch (MalformedException e) {
            throw new RefusedException(
                    who + " is not a member: " + e.getMessage() + "; check that no other program uses this port");
        } catch (IOException e) {
            MemberLog.debug(() -> "p" + process + " does not answer yet: " + e);
        }
    }

    /** A member that has run before only warns, since the others may need it. */
    private void warnOf(int process) {
        try {
            compareWith(process);
        } catch (RefusedException e) {
            notices.complain("finds that " + e.getMessage());
        }
    }

    private void arrived(byte[] frame) {
        if (machine.arrived(frame)) {
            thread.execute(() -> {});
        }
    }

    @Override
    public void begin() {
        machine.begin();
    }

    @Override
    public long finish() {
        long now = now();
        statuses.sample(now);
        long next = now - pausedUntil < 0 ? pausedUntil : machine.finish();
        clients.flush();
        return subscribers.catchUp(machine) ? Math.min(next, now() + ResultBacklog.POLL_NANOS) : next;
    }

    @Override
    public void release(Throwable failure) {
        subscribers.end(failure);
        try {
            if (failure == null) {
                machine.stop();
            }
        } catch (RefusedException e) {
            MemberLog.warn("p" + self + " cannot close its journal", e);
        } finally {
            held.forEach(Runnable::run);
        }
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public void send(int to, byte[] frame) {
        carrier.send(to, frame);
    }

    @Override
    public synchronized void notice(String line) {
        reader.accept(line);
    }

    @Override
    public void synced(long nanos) {
        telemetry.synced(nanos);
    }

    @Override
    public void outcome(Reply reply, long nanos) {
        telemetry.told(reply, nanos);
        if (reply.isResult()) {
            subscribers.tell(reply);
        }
    }

    CompletableFuture<Object> propose(int group, long instance, Object value) {
        return requests.propose(group, instance, value);
    }

    CompletableFuture<Optional<Object>> read(int group, long instance) {
        return requests.read(group, instance);
    }

    CompletableFuture<Void> forget(int group, long last) {
        return requests.forget(group, last);
    }

    CompletableFuture<MemberStatus> status() {
        return statuses.ask();
    }

    void subscribe(Flow.Subscriber<Object> subscriber, GapReader gaps) {
        thread.ask(() -> {
                    subscribers.add(subscriber, new ResultBacklog(machine, InstanceSet.exact()), gaps);
                    return null;
                })
                .exceptionally(cancelled -> {
                    Subscribers.refuse(subscriber, cancelled);
                    return null;
                });
    }

    void pause(Duration length) {
        thread.execute(() -> pausedUntil = Math.max(pausedUntil, now()) + length.toNanos());
    }

    CompletableFuture<Void> stopped() {
        return thread.stopped();
    }

    void close() {
        thread.close();
    }
}
