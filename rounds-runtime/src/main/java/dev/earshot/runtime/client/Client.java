package dev.earshot.runtime.client;

import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Decisions.Outcome;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Greeting;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives the members of a group their inputs, and collects their results. Inputs for a member that it does not reach go
 * through one that it does. It connects and asks again until it has an answer. At most {@code most-instances} proposals
 * are under way, and further ones wait here, the lowest number first. Thread-safe; stages are completed on its threads.
 */
public final class Client implements AutoCloseable {
    private static final long BEAT_MILLIS = 250;
    /** After this many beats a proposal is repeated. */
    private static final int REPEAT = 4;

    /**
     * How a client works.
     *
     * @param values what the type parameter of the algorithm stands for
     * @param through the members that it talks to
     * @param group in which it proposes, counted from 0
     * @param patience how long an instance that is under way and has one result waits for the results of the other
     *     connected members
     * @param insecure whether it may go without TLS beyond loopback
     */
    public record Settings(Class<?> values, PidSet through, int group, Duration patience, boolean insecure) {}

    private static final class Proposal {
        final CompletableFuture<Decisions<Object>> future = new CompletableFuture<>();
        final long instance;
        final Frame.Input[] inputs;
        final Reply[] replies;
        final Runnable onResult;
        long beats;

        Proposal(long instance, Frame.Input[] inputs, Runnable onResult) {
            this.onResult = onResult;
            this.instance = instance;
            this.inputs = inputs;
            this.replies = new Reply[inputs.length];
        }
    }

    private final GroupConfig config;
    private final Settings settings;
    private final Protocol<?> protocol;
    private final Wire wire;
    private final Optional<Tls> tls;
    private final Connection[] connections;
    private final Contact[] contacts;
    private final Map<Long, Proposal> open = new LinkedHashMap<>();
    private final NavigableMap<Long, Proposal> queued = new TreeMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final InstanceNumbering numbering = new InstanceNumbering();

    private Client(GroupConfig config, Protocol<?> protocol, Settings settings) {
        this.config = config;
        this.settings = settings;
        this.protocol = protocol;
        this.wire = new Wire(config.name(), config.n(), config.groups(), protocol, settings.values(), false);
        this.tls = config.tls(Tls.CLIENT, settings.insecure(), notice -> {});
        this.connections = new Connection[config.n()];
        this.contacts = new Contact[config.n()];
        Arrays.setAll(
                contacts,
                p -> settings.through().contains(p) ? null : new Contact(Optional.empty(), "it is not asked", false));
    }

    /**
     * Returns when it has tried each member once.
     *
     * @throws RefusedException if its own certificate is not valid
     */
    public static Client connect(GroupConfig config, Protocol<?> protocol, Settings settings)
            throws InterruptedException {
        Client client = new Client(config, protocol, settings);
        settings.through()
                .forEach(p -> Daemons.start("earshot-client-" + p, () -> client.repeat(() -> client.talk(p.index()))));
        Daemons.start("earshot-client-beat", () -> client.repeat(client::beat));
        synchronized (client) {
            try {
                while (Arrays.asList(client.contacts).contains(null)) {
                    client.wait();
                }
            } catch (InterruptedException e) {
                client.close();
                throw e;
            }
        }
        return client;
    }

    private void repeat(Runnable step) {
        try {
            do {
                step.run();
            } while (!closed.await(BEAT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            close();
        }
    }

    /** What it knows of p0, p1, … */
    public synchronized List<Contact> contacts() {
        return List.of(contacts);
    }

    /**
     * An instance number above all that the client has heard of, apart from stray ones near 2^62. Two clients may take
     * the same one. Each process then has the input that reached it first, and both clients get the same results.
     */
    public synchronized long next() {
        return numbering.next();
    }

    /**
     * Proposes the inputs of p0, p1, … in an instance. For an instance that is already decided, it returns the
     * remembered results.
     *
     * @return the outcomes, when all connected members have answered. It is cancelled if the client is closed
     *     before.
     * @throws IllegalArgumentException if the inputs are not n, violate a {@code given}, or cannot be sent
     */
    public synchronized CompletionStage<Decisions<Object>> propose(long instance, List<?> inputs) {
        return proposeWatching(instance, inputs, () -> {});
    }

    /**
     * The same, and calls back for the result of each process, with the client's lock held.
     *
     * @hidden
     */
    @Internal
    public synchronized CompletionStage<Decisions<Object>> proposeWatching(
            long instance, List<?> inputs, Runnable onResult) {
        if (inputs.size() != config.n()) {
            throw new IllegalArgumentException(inputs.size() + " inputs for a group of " + config.n());
        }
        Frame.Input[] all = new Frame.Input[config.n()];
        Arrays.setAll(all, p -> wire.input(p, settings.group(), instance, inputs.get(p)));
        if (!protocol.spec().given().isEmpty()) {
            protocol.requireGiven(inputs);
        }
        if (closed.getCount() == 0) {
            return CompletableFuture.failedFuture(new CancellationException("the client is closed"));
        }
        numbering.proposed(instance);
        Proposal proposal = (open.containsKey(instance) ? open : queued)
                .computeIfAbsent(instance, key -> new Proposal(instance, all, onResult));
        openQueued();
        return proposal.future;
    }

    private void openQueued() {
        int before = open.size();
        while (!queued.isEmpty() && open.size() < config.mostInstances()) {
            Proposal proposal = queued.pollFirstEntry().getValue();
            open.put(proposal.instance, proposal);
            send(proposal);
        }
        if (open.size() > before) {
            flush();
        }
    }

    private void send(Proposal proposal) {
        int n = connections.length;
        for (Frame.Input input : proposal.inputs) {
            Connection through = connections[input.process()];
            for (int i = 0; i < n && through == null; i++) {
                through = connections[(int) ((proposal.beats / REPEAT + i) % n)];
            }
            if (through != null && proposal.replies[input.process()] == null) {
                through.send(out -> wire.write(input, out));
            }
        }
    }

    private void flush() {
        for (Connection connection : connections) {
            if (connection != null) {
                connection.flush();
            }
        }
    }

    private void talk(int p) {
        Contact lost;
        try (Connection connection = Connection.to(p, config.members().get(p), tls, Wire.owner(p, config.name()))) {
            requireFit(p, connection.greeting());
            connection.send(Wire::writeQuestion);
            connection.flush();
            while (closed.getCount() > 0) {
                ByteReader in = connection.read();
                settle(done -> wire.readAnswers(
                        in, reply -> replied(p, reply, done), status -> reached(p, connection, status)));
            }
            return;
        } catch (IOException | RefusedException | MalformedException e) {
            lost = Contact.lost(e);
        }
        Contact contact = lost;
        settle(done -> {
            connections[p] = null;
            contacts[p] = contact;
            notifyAll();
            open.values().stream().filter(this::isDone).forEach(done::add);
        });
    }

    private void requireFit(int p, Greeting greeting) {
        Endpoint where = config.members().get(p);
        String who = "p" + p + " at " + where.host() + ":" + where.clientPort();
        Optional<String> difference;
        try {
            Identity other = greeting.identity();
            difference = Wire.refusalOf(greeting.wire()).or(() -> wire.own().differenceForReader(other));
        } catch (MalformedException e) {
            throw new RefusedException(
                    who + " is not a member: " + e.getMessage() + "; check that no other program uses this port");
        }
        if (difference.isPresent()) {
            throw new RefusedException(who + " does not fit: " + difference.get());
        }
    }

    private void reached(int p, Connection connection, MemberStatus status) {
        contacts[p] = new Contact(Optional.of(status), "", false);
        numbering.reported(status.highest());
        if (connections[p] == null) {
            connections[p] = connection;
            open.values().forEach(this::send);
            flush();
            notifyAll();
        }
    }

    private void replied(int p, Reply reply, List<Proposal> done) {
        Proposal proposal = open.get(reply.instance());
        if (proposal != null && reply.kind() != Reply.Kind.BUSY && proposal.replies[p] == null) {
            proposal.replies[p] = reply;
            if (reply.isResult()) {
                proposal.onResult.run();
            }
            if (isDone(proposal)) {
                done.add(proposal);
            }
        }
    }

    private void beat() {
        settle(done -> {
            Stream.of(connections).filter(Objects::nonNull).forEach(connection -> connection.send(Wire::writeQuestion));
            for (Proposal proposal : open.values()) {
                if (isDone(proposal)) {
                    done.add(proposal);
                } else if (++proposal.beats % REPEAT == 0) {
                    send(proposal);
                }
            }
            flush();
        });
    }

    private boolean isDone(Proposal proposal) {
        boolean some = false;
        boolean result = false;
        boolean awaited = false;
        boolean isOverdue = proposal.beats * BEAT_MILLIS >= settings.patience().toMillis();
        for (int p = 0; p < connections.length; p++) {
            Reply reply = proposal.replies[p];
            if (reply != null && reply.kind() == Reply.Kind.FAILED) {
                return true;
            }
            some |= reply != null;
            result |= reply != null && reply.isResult();
            awaited |= reply == null
                    && connections[p] != null
                    // it may be waiting for its operator
                    && (!isOverdue || contacts[p].status().orElseThrow().admitted());
        }
        return some && !awaited || result && isOverdue;
    }

    /** Makes a change under the lock, and completes outside it the proposals that the change names. */
    private void settle(Consumer<List<Proposal>> change) {
        List<Proposal> done = new ArrayList<>();
        synchronized (this) {
            change.accept(done);
            done.forEach(proposal -> open.remove(proposal.instance));
            openQueued();
        }
        for (Proposal proposal : done) {
            proposal.future.complete(Decisions.of(
                    proposal.instance,
                    Stream.of(proposal.replies).map(Client::outcome).toList(),
                    Optional.empty()));
        }
    }

    private static Outcome<Object> outcome(Reply reply) {
        return switch (reply == null ? Reply.Kind.ABSENT : reply.kind()) {
            case OUTPUT ->
                new Outcome<>(Optional.ofNullable(reply.value()), reply.number(), Optional.empty(), Optional.empty());
            case LEARNED ->
                new Outcome<>(
                        Optional.ofNullable(reply.value()), -1, Optional.of(Pid.of(reply.number())), Optional.empty());
            case FAILED ->
                new Outcome<>(
                        Optional.empty(),
                        -1,
                        Optional.empty(),
                        Optional.of(ProcessFailure.reported((String) reply.value(), false)));
            case ABSENT, BUSY -> Outcome.none();
        };
    }

    /** Hangs up. Instances that have begun go on without it. */
    @Override
    public void close() {
        List<Proposal> cancelled;
        synchronized (this) {
            closed.countDown();
            cancelled = Stream.concat(open.values().stream(), queued.values().stream())
                    .toList();
            open.clear();
            queued.clear();
            Stream.of(connections).filter(Objects::nonNull).forEach(Connection::close);
        }
        cancelled.forEach(proposal -> proposal.future.cancel(false));
    }
}
