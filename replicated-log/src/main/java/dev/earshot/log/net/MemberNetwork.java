package dev.earshot.log.net;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.wire.Endpoint;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one member. Two members share one connection, which either opens when it has a frame to send.
 * Frames are dropped while there is none, or its backlog is full.
 *
 * <p>Apart from the constructor, all is called on the event loop, and nothing calls the listener before it returns.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class MemberNetwork {
    private static final int MOST_ACCEPTED = 4096;
    private static final int KEPT_FOR_MEMBERS = 512;
    private static final int FIRST_BACKOFFS_PER_TIMEOUT = 64;

    /** The member. */
    public interface Listener {
        void receive(String from, LogFrame frame);

        /** A part of a frame has come. */
        default void arriving(String from) {}

        /** A connection to the peer is up. */
        void reconnected(String peer);

        /** A burst of input has ended. */
        void wake();

        /** The log of this name, if it is open. */
        @Nullable
        Replica replica(String log);

        /** Asks the state machine of an open log. What it throws refuses the query. */
        byte[] query(String log, byte[] query);
    }

    private final EventLoop loop;
    private final NioServerSocketChannel server;
    private final ConnectionSettings self;
    private final Identity identity;
    private final ConnectionHello hello;
    private final FrameFormat format;
    private final Listener listener;
    private final Map<String, Peer> peers = new HashMap<>();
    private final Map<RemoteClientHandler.Key, RemoteClientHandler> sessions = new HashMap<>();
    private final Set<Channel> accepted = new HashSet<>();
    private final Set<FramedTcpConnection> dialled = new HashSet<>();
    private final Set<FramedTcpConnection> clients = new HashSet<>();
    private BiConsumer<String, HostPort> onDial = (peer, address) -> {};

    /** A network that owns the socket, and accepts nothing before {@link #start}. */
    public MemberNetwork(
            EventLoop loop,
            ServerSocketChannel socket,
            ConnectionSettings self,
            SlotProtocol protocol,
            Listener listener) {
        this.loop = loop;
        this.self = self;
        this.listener = listener;
        // the number of members changes, and batches have a format of their own
        this.identity = Identity.of(self.group(), 3, 1, protocol.protocol(), String.class);
        this.hello = ConnectionHello.of(self, identity.bytes());
        this.format = new FrameFormat(protocol.codecs());
        this.server = new NioServerSocketChannel(socket);
    }

    /**
     * A socket that listens, on any thread.
     *
     * @throws RefusedException if the port is taken, or the host is not this machine
     */
    public static ServerSocketChannel listen(String host, int port) {
        try {
            ServerSocketChannel socket = ServerSocketChannel.open();
            try {
                socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                return socket.bind(new InetSocketAddress(InetAddress.getByName(host), port), MOST_ACCEPTED);
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        } catch (IOException e) {
            throw new Endpoint(host, host, port, 0, 0).unbound(port, e);
        }
    }

    /** Tells the consumer of each attempt to connect to a peer. */
    public void onDial(BiConsumer<String, HostPort> consumer) {
        onDial = consumer;
    }

    /** Begins to accept connections. */
    public void start() {
        ChannelFactory<ServerChannel> bound = () -> server;
        new ServerBootstrap()
                .group(loop)
                .channelFactory(bound)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .register();
    }

    private void accept(SocketChannel channel) {
        if (accepted.size() >= MOST_ACCEPTED
                || !FileDescriptorBudget.OF_PROCESS.take(channel, FileDescriptorBudget.Use.MEMBER)
                || !server.isOpen()) {
            self.notices().accept("has accepted " + accepted.size() + " connections, and closes further ones");
            channel.close();
            return;
        }
        accepted.add(channel);
        channel.closeFuture().addListener(closed -> accepted.remove(channel));
        FramedTcpConnection.accept(channel, self, hello, this::greet);
    }

    private FramedTcpConnection.Receiver greet(FramedTcpConnection connection, ConnectionHello other) {
        if (other.isClient()) {
            return client(connection, other);
        }
        identity.difference(Identity.read(other.identity())).ifPresent(difference -> {
            throw new RefusedException(self.name() + " (here) and " + other.name() + " (there) differ: " + difference);
        });
        if (other.name().equals(self.name())) {
            throw new RefusedException("both ends are " + self.name() + "; give each member a name of its own");
        }
        Peer peer = peers.get(other.name());
        if (peer == null) {
            peer = stranger(other.name());
        }
        if (!peer.located) {
            peer.moveTo(other.address());
        }
        return new Link(peer, connection, other.readsSilence());
    }

    private RemoteClientHandler client(FramedTcpConnection connection, ConnectionHello client) {
        if (!client.group().isEmpty() && !client.group().equals(self.group())) {
            throw new RefusedException(self.name() + " is of the group '" + self.group()
                    + "', and the client asks for '" + client.group() + "'; give it the group's own file");
        }
        if (accepted.size() > MOST_ACCEPTED - KEPT_FOR_MEMBERS) {
            throw new RefusedException(self.name() + " has " + (MOST_ACCEPTED - KEPT_FOR_MEMBERS)
                    + " connections, which is the limit for clients; let threads share a client");
        }
        if (!FileDescriptorBudget.OF_PROCESS.allows(FileDescriptorBudget.Use.CLIENT)) {
            throw new RefusedException(
                    self.name() + " is close to its limit of open files; raise that, or close other clients");
        }
        clients.add(connection);
        connection.onClose(() -> clients.remove(connection));
        return new RemoteClientHandler(
                connection, self.name(), client.address(), listener, sessions, this::hasRoomForReplies);
    }

    private boolean hasRoomForReplies() {
        return clients.stream().mapToLong(FramedTcpConnection::unsent).sum() < 2 * HostSettings.shareOfHeap();
    }

    /** A member that was added while this one lagged, or that waits to be added. */
    private Peer stranger(String name) {
        if (strangers() >= LogLimits.MEMBERS) {
            peers.values().removeIf(peer -> !peer.located && !peer.isConnected());
        }
        if (strangers() >= LogLimits.MEMBERS) {
            throw new RefusedException(self.name() + " is connected to " + LogLimits.MEMBERS
                    + " members that none of its" + " logs has, which is the limit; add or stop some of them");
        }
        return peers.computeIfAbsent(name, Peer::new);
    }

    private long strangers() {
        return peers.values().stream().filter(peer -> !peer.located).count();
    }

    /** The member of this name is at this address, whatever its hello says. */
    public void locate(String name, String address) {
        Peer peer = peers.computeIfAbsent(name, Peer::new);
        peer.located = true;
        peer.moveTo(address);
    }

    /** Sends a frame, or drops it. */
    public void send(String to, LogFrame frame) {
        Peer peer = peers.get(to);
        if (peer == null) {
            return;
        }
        Link link = peer.link;
        if (link == null || !link.connection.isOpen()) {
            peer.dial();
        } else if (link.connection.hasRoom()) {
            format.write(link.readsSilence ? frame : FrameFormat.withoutSilence(frame), link::send);
        }
    }

    /** Closes the socket and all connections. */
    public void close() {
        if (server.isRegistered()) {
            server.close();
        } else {
            server.unsafe().closeForcibly();
        }
        peers.clear();
        List.copyOf(accepted).forEach(Channel::close);
        List.copyOf(dialled).forEach(connection -> connection.close("this member has stopped"));
    }

    private final class Peer {
        final String name;
        boolean located;

        @Nullable
        Link link;

        private @Nullable HostPort address;
        private @Nullable FramedTcpConnection attempt;
        private long attempted;
        private long backoff;

        Peer(String name) {
            this.name = name;
        }

        boolean isConnected() {
            return link != null && link.connection.isOpen();
        }

        void moveTo(String text) {
            try {
                boolean isExposed = self.tls().isPresent()
                        || !HostPort.parse(self.address()).isLoopback();
                address = HostPort.parse(text).allowed(located || isExposed);
            } catch (IllegalArgumentException e) {
                self.notices().accept("cannot connect to " + name + ": " + e.getMessage());
            }
        }

        void dial() {
            long now = System.nanoTime();
            boolean waits = (attempt != null && attempt.isOpen()) || (backoff > 0 && now - attempted < backoff);
            if (waits || address == null || !server.isOpen()) {
                return;
            }
            attempted = now;
            onDial.accept(name, address);
            backoff = Math.min(Math.max(2 * backoff, self.timeout() / FIRST_BACKOFFS_PER_TIMEOUT), self.timeout() / 2);
            try {
                FramedTcpConnection connection =
                        FramedTcpConnection.dial(loop, address, name, self, hello, this::answered);
                attempt = connection;
                dialled.add(connection);
                connection.onClose(() -> dialled.remove(connection));
            } catch (ChannelException e) {
                self.notices().accept("cannot connect to " + name + ": " + e.getCause());
            }
        }

        private FramedTcpConnection.Receiver answered(FramedTcpConnection connection, ConnectionHello other) {
            if (!other.name().equals(name)) {
                throw new RefusedException(other.name() + " is at the address that " + self.name() + " has for " + name
                        + "; give all members the same addresses");
            }
            return greet(connection, other);
        }
    }

    /**
     * A connection to a peer. When there are two, as after both have dialled, the member with the smaller name uses the
     * newer one, and the other follows it. The unused one falls silent and is closed, with nothing on its way.
     */
    private final class Link implements FramedTcpConnection.Receiver {
        final Peer peer;
        final FramedTcpConnection connection;
        final boolean readsSilence;
        private final boolean follows;

        Link(Peer peer, FramedTcpConnection connection, boolean readsSilence) {
            this.readsSilence = readsSilence;
            this.peer = peer;
            this.connection = connection;
            this.follows = peer.name.compareTo(self.name()) < 0;
        }

        boolean send(ByteBuf envelope) {
            if (envelope.writerIndex() > FrameFormat.LARGEST) {
                envelope.release();
                self.notices()
                        .accept("drops a message of more than 16 MiB; let the algorithm send fewer values at once");
                return false;
            }
            connection.send(envelope);
            return connection.hasRoom();
        }

        @Override
        public int largest() {
            return FrameFormat.LARGEST;
        }

        @Override
        public void opened() {
            peer.link = this;
            peer.backoff = 0;
            listener.reconnected(peer.name);
        }

        @Override
        public void receive(byte kind, ByteBuffer in) {
            if (follows || !peer.isConnected()) {
                peer.link = this;
            }
            if (kind != EnvelopeFormat.PING) {
                EnvelopeFormat.require(kind == EnvelopeFormat.FRAME, EnvelopeFormat.UNKNOWN);
                listener.receive(peer.name, format.read(in));
            }
        }

        @Override
        public void arriving() {
            listener.arriving(peer.name);
        }

        @Override
        public void drained() {
            listener.wake();
        }

        @Override
        public boolean isWanted() {
            return equals(peer.link);
        }
    }
}
