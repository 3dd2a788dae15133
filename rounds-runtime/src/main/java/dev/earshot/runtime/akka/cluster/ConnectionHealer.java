package dev.earshot.runtime.akka.cluster;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.Identify;
import akka.cluster.ClusterHeartbeatSender.Heartbeat;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Probes Artery's two connections to each peer, and aborts those that {@link ReconnectPolicy} gives up. Artery then connects
 * anew. Without this it would wait for TCP, whose retransmissions back off to minutes.
 *
 * <p>Probes and answers are Akka's own {@link Heartbeat}s. Sent to a selection they take the control stream, and sent
 * to a reference the message stream. Answers take the control stream, where no frame delays them. A peer without this
 * actor answers an {@link Identify} instead.
 */
@NullMarked
final class ConnectionHealer extends AbstractActorWithTimers {
    static final String NAME = "earshot-healer";

    // the sequence number of a heartbeat; its creation time is the tick of the probe
    private static final long CONTROL = 0;
    private static final long MESSAGES = 1;
    private static final long CONTROL_ANSWER = 2;
    private static final long MESSAGES_ANSWER = 3;

    /** Chores, and probes for which there is no connection, come every so many ticks. */
    private static final int SELDOM = 8;

    private record Tick() {}

    private record Moved(String host) {}

    /** The time is negative if the handshake failed. */
    private record Measured(Peer peer, long millis) {}

    private static final class Peer {
        final MemberLink link;
        final ReconnectPolicy patience = new ReconnectPolicy();
        /** The tick at which each connection was first seen established while answers were missing. */
        Map<ActorRef, Long> established = Map.of();

        long lastHeartbeat = -ReconnectPolicy.SILENCE;
        boolean lacksHealer;
        boolean measuring;
        /** Whether the present connections have been answered. */
        boolean proven;
        /** Whether frames may have been lost since the message stream was last answered. */
        boolean interrupted = true;

        Peer(MemberLink link) {
            this.link = link;
        }
    }

    private final MemberLink own;
    private final Map<Address, Peer> peers = new LinkedHashMap<>();
    private final ArteryInternals artery;
    private final MemberAddressCache locator;
    private final Optional<Tls> tls;
    private long ticks;

    ConnectionHealer(
            MemberLink own,
            List<MemberLink> others,
            ArteryInternals artery,
            MemberAddressCache locator,
            Optional<Tls> tls) {
        this.own = own;
        this.artery = artery;
        this.locator = locator;
        this.tls = tls;
        others.forEach(link -> peers.put(link.address, new Peer(link)));
    }

    @Override
    public void preStart() {
        tick();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tick.class, tick -> tick())
                .match(Heartbeat.class, this::heartbeat)
                .match(ActorIdentity.class, this::identified)
                .match(Moved.class, this::moved)
                .match(Measured.class, this::measured)
                .build();
    }

    private void tick() {
        // one at a time, so that ticks do not pile up behind a busy thread
        getTimers().startSingleTimer(Tick.class, new Tick(), Duration.ofMillis(ReconnectPolicy.TICK_MILLIS));
        peers.values().forEach(peer -> peer.patience.tick());
        boolean late = peers.values().stream().anyMatch(peer -> peer.patience.isLate());
        List<ArteryInternals.Outgoing> outgoing = late ? artery.outgoing() : List.of();
        peers.values().forEach(peer -> tend(peer, outgoing));
        if (ticks % SELDOM == 0) {
            artery.keepAlive(own.where.port());
            if (late) {
                locator.locateSelf();
            }
        }
        ticks++;
    }

    private void tend(Peer peer, List<ArteryInternals.Outgoing> outgoing) {
        ReconnectPolicy patience = peer.patience;
        Map<ActorRef, Long> established = new HashMap<>();
        boolean dead = false;
        for (ArteryInternals.Outgoing it :
                patience.isLate() ? to(peer, outgoing) : List.<ArteryInternals.Outgoing>of()) {
            // Akka's connection-timeout bounds the others
            if (it.established()) {
                long since = peer.established.getOrDefault(it.actor(), patience.now());
                established.put(it.actor(), since);
                dead |= peer.proven ? patience.isSilent() : patience.isDead(since);
            }
        }
        peer.established = established;
        if (dead && !peer.proven) {
            measure(peer);
        }
        if (dead || patience.givesUpMessages()) {
            reconnect(peer);
        }
        if (patience.isSilent()) {
            peer.proven = false;
            peer.interrupted = true;
        }
        if (ticks % ReconnectPolicy.PROBE != 0) {
            return;
        }
        if (patience.isLate()) {
            ActorRef self = getSelf();
            locator.locate(peer.link, host -> self.tell(new Moved(host), ActorRef.noSender()));
        }
        // probes take Akka's current association, so their answers say nothing of an older one
        peer.link.renew();
        if (!patience.isSilent() || !established.isEmpty() || ticks % SELDOM == 0) {
            probe(peer);
        }
    }

    private static List<ArteryInternals.Outgoing> to(Peer peer, List<ArteryInternals.Outgoing> outgoing) {
        String host = ClusterCarrier.host(peer.link.where);
        return outgoing.stream()
                .filter(it -> it.port() == peer.link.where.port() && it.host().equals(host))
                .toList();
    }

    private void reconnect(Peer peer) {
        MemberLog.debug(() -> own.process + " reconnects to " + peer.link.process);
        to(peer, artery.outgoing()).forEach(ArteryInternals.Outgoing::abort);
        peer.patience.reconnected();
        peer.interrupted = true;
        peer.link.renew();
        // something listens there, and a new actor system would have introduced itself
        if (!peer.established.isEmpty() && artery.pardon(peer.link.address)) {
            MemberLog.info(own.process + " lifts Akka's quarantine of " + peer.link.process);
        }
    }

    private void probe(Peer peer) {
        long now = peer.patience.now();
        ActorRef there = artery.resolve(peer.link.address, NAME);
        overControl(peer, CONTROL, now);
        there.tell(new Heartbeat(own.address, MESSAGES, now), ActorRef.noSender());
        if (peer.lacksHealer || now - peer.lastHeartbeat > ReconnectPolicy.PROBE + 1) {
            there.tell(new Identify(peer.link.process + " " + now), getSelf());
        }
    }

    private void overControl(Peer peer, long kind, long tick) {
        artery.select(peer.link.address, NAME).tell(new Heartbeat(own.address, kind, tick), ActorRef.noSender());
    }

    private void heartbeat(Heartbeat it) {
        Peer peer = peers.get(it.from());
        if (peer == null) {
            return;
        }
        long kind = it.sequenceNr();
        if (kind == CONTROL || kind == MESSAGES) {
            overControl(peer, kind == CONTROL ? CONTROL_ANSWER : MESSAGES_ANSWER, it.creationTimeNanos());
        } else if (kind == CONTROL_ANSWER) {
            peer.lastHeartbeat = peer.patience.now();
            peer.lacksHealer = false;
            peer.proven = true;
            peer.patience.controlAnswered(it.creationTimeNanos());
        } else if (kind == MESSAGES_ANSWER) {
            messagesAnswered(peer);
        }
    }

    private void identified(ActorIdentity identity) {
        // the answer for a missing actor has no sender
        String[] probe = String.valueOf(identity.correlationId()).split(" ");
        for (Peer peer : peers.values()) {
            if (identity.getActorRef().isEmpty() && probe[0].equals(peer.link.process)) {
                peer.lacksHealer = true;
                peer.proven = true;
                peer.patience.controlAnswered(Long.parseLong(probe[1]));
                messagesAnswered(peer);
            }
        }
    }

    private void messagesAnswered(Peer peer) {
        peer.patience.messagesAnswered();
        if (peer.interrupted) {
            peer.interrupted = false;
            peer.link.renew();
            peer.link.repeat();
        }
    }

    private void moved(Moved moved) {
        for (Peer peer : peers.values()) {
            if (peer.link.where.host().equals(moved.host()) && peer.patience.isLate()) {
                reconnect(peer);
            }
        }
    }

    /**
     * A handshake that hangs and one that is slow look alike. One that is left to run, on a connection of its own,
     * tells them apart.
     */
    private void measure(Peer peer) {
        if (tls.isEmpty() || peer.measuring) {
            return;
        }
        peer.measuring = true;
        ActorRef self = getSelf();
        MemberAddressCache.BACKGROUND.execute(
                () -> self.tell(new Measured(peer, handshake(peer.link)), ActorRef.noSender()));
    }

    private long handshake(MemberLink link) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(link.where.host(), link.where.port()), (int) Connection.SILENCE.toMillis());
            socket.setSoTimeout(ReconnectPolicy.LONGEST * ReconnectPolicy.TICK_MILLIS / 2);
            long start = System.nanoTime();
            tls.orElseThrow().secure(true, link.where.host(), socket, List.of(link.process));
            return Duration.ofNanos(System.nanoTime() - start).toMillis();
        } catch (IOException e) {
            return -1;
        }
    }

    private void measured(Measured it) {
        it.peer().measuring = false;
        if (it.millis() >= 0) {
            it.peer().patience.handshakeTook(it.millis());
        }
    }
}
