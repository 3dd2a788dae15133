package dev.earshot.runtime.akka.cluster;

import akka.actor.ActorCell;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.ReceiveTimeout;
import akka.actor.RootActorPath;
import akka.io.Dns;
import akka.io.SimpleDnsCache;
import akka.io.Tcp;
import akka.io.TcpConnection;
import akka.io.TcpMessage;
import akka.io.dns.AAAARecord;
import akka.io.dns.ARecord;
import akka.io.dns.CachePolicy;
import akka.io.dns.DnsProtocol;
import akka.io.dns.ResourceRecord;
import akka.remote.RemoteActorRefProvider;
import akka.remote.UniqueAddress;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.remote.artery.AssociationState;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/**
 * What healing needs of Artery, and Akka has no API for: its sockets, its cache of names and its quarantine. These are
 * internals of Akka 2.8.5, to which the build is bound; {@code HealingTest} checks each.
 */
@NullMarked
final class ArteryInternals {
    /** An incoming connection whose other end is gone is closed after 25 s, where the system has these options. */
    private static final Map<String, Integer> KEEP_ALIVE =
            Map.of("TCP_KEEPIDLE", 10, "TCP_KEEPINTERVAL", 5, "TCP_KEEPCOUNT", 3);

    /** A connection that this system has opened, or is opening. */
    record Outgoing(ActorRef actor, String host, int port, boolean established) {
        /** Makes Artery connect anew. The actor ignores whichever message does not fit its state. */
        void abort() {
            actor.tell(ReceiveTimeout.getInstance(), ActorRef.noSender());
            actor.tell(TcpMessage.abort(), ActorRef.noSender());
        }
    }

    private final ExtendedActorSystem system;

    ArteryInternals(ExtendedActorSystem system) {
        this.system = system;
    }

    /** A new reference to a system actor. An old one may be tied for ever to an association that Akka has removed. */
    ActorRef resolve(Address address, String name) {
        return system.provider().resolveActorRef(path(address, name));
    }

    /** A new selection of a system actor. Heartbeats that are sent to it take the control stream. */
    ActorSelection select(Address address, String name) {
        return system.actorSelection(path(address, name));
    }

    private static ActorPath path(Address address, String name) {
        return new RootActorPath(address, "/").child("system").child(name);
    }

    /** All outgoing connections of the system, an application's too. */
    List<Outgoing> outgoing() {
        List<Outgoing> all = new ArrayList<>();
        for (ActorRefWithCell actor : connections()) {
            if (actor.underlying() instanceof ActorCell cell && cell.actor() instanceof TcpConnection connection) {
                for (Object argument : arguments(actor)) {
                    if (argument instanceof Tcp.Connect to && to.remoteAddress().isUnresolved()) {
                        all.add(new Outgoing(
                                actor,
                                to.remoteAddress().getHostString(),
                                to.remoteAddress().getPort(),
                                connection.channel().isConnected()));
                    }
                }
            }
        }
        return all;
    }

    /**
     * Lets the kernel find the connections to this port that their other end has given up. Artery writes nothing to
     * them, so it would keep them for ever.
     */
    void keepAlive(int port) {
        for (ActorRefWithCell actor : connections()) {
            for (Object argument : arguments(actor)) {
                if (argument instanceof SocketChannel channel
                        && channel.socket().getLocalPort() == port) {
                    keepAlive(channel);
                }
            }
        }
    }

    @SuppressWarnings("unchecked") // the options of KEEP_ALIVE are integers
    private static void keepAlive(SocketChannel channel) {
        try {
            if (channel.getOption(StandardSocketOptions.SO_KEEPALIVE)) {
                return;
            }
            for (SocketOption<?> option : channel.supportedOptions()) {
                Integer value = KEEP_ALIVE.get(option.name());
                if (value != null) {
                    channel.setOption((SocketOption<Integer>) option, value);
                }
            }
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        } catch (IOException closed) {
            MemberLog.debug(() -> "no keep-alive for a connection: " + closed);
        }
    }

    /** The manager of TCP has a router, which has selectors, which have an actor for each socket. */
    private List<ActorRefWithCell> connections() {
        return children(Tcp.get(system).manager())
                .flatMap(ArteryInternals::children)
                .flatMap(ArteryInternals::children)
                .toList();
    }

    private static Stream<ActorRefWithCell> children(ActorRef parent) {
        return CollectionConverters.asJavaCollection(((ActorRefWithCell) parent).children()).stream()
                .map(ActorRefWithCell.class::cast);
    }

    private static List<Object> arguments(ActorRefWithCell actor) {
        return CollectionConverters.asJava(actor.underlying().props().args());
    }

    /** Fixes the addresses under which Artery connects to a name. With none, connecting fails at once. */
    void pin(String name, List<InetAddress> addresses) {
        if (!(Dns.get(system).cache() instanceof SimpleDnsCache cache)) {
            return;
        }
        CachePolicy.Ttl ttl = CachePolicy.Ttl$.MODULE$.effectivelyForever();
        List<ResourceRecord> records = addresses.stream()
                .<ResourceRecord>map(it ->
                        it instanceof Inet6Address six ? new AAAARecord(name, ttl, six) : new ARecord(name, ttl, it))
                .toList();
        DnsProtocol.Resolve request = DnsProtocol.resolve(name);
        DnsProtocol.Resolved answer = new DnsProtocol.Resolved(
                name,
                CollectionConverters.asScala(records).toList(),
                CollectionConverters.asScala(List.<ResourceRecord>of()).toList());
        if (!cache.cached(request).equals(Option.apply(answer))) {
            cache.put(new Tuple2<>(name, request.requestType()), answer, CachePolicy.Forever$.MODULE$);
        }
    }

    /** Lifts the quarantine of the system at this address, and tells whether there was one. */
    boolean pardon(Address address) {
        Association association =
                ((ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport()).association(address);
        AssociationState state = association.associationState();
        if (!state.isQuarantined()) {
            return false;
        }
        UniqueAddress peer = state.uniqueRemoteAddress().get();
        AssociationState clean = AssociationState.apply();
        while (clean.incarnation() <= state.incarnation()) {
            clean = clean.newIncarnation(peer);
        }
        return association.swapState(state, clean);
    }
}
