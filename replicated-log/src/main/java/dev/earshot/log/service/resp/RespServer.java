package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.log.LogInternals;
import dev.earshot.log.Read;
import dev.earshot.log.service.kv.KeyValueFormat;
import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.log.service.kv.RespReply;
import dev.earshot.runtime.core.RefusedException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** The port for Redis clients. One thread serves all connections, and keeps their memory within a common budget. */
@SuppressWarnings("FutureReturnValueIgnored") // they end with their channel or thread
public final class RespServer implements AutoCloseable {
    private static final int CONNECTIONS = 1024;
    private static final int HELD_BYTES = 256 << 20;
    private static final int AUTH_SECONDS = 10;
    /** A silent client is probed after this time, and dropped after as long again. */
    private static final int KEEP_ALIVE_SECONDS = 300;

    private static final int PROBES = 3;

    private static final int SKEW_STEP_MILLIS = 1000;

    /** How many connections there may be, and how many bytes of requests and replies they may hold together. */
    record Budget(int connections, long bytes) {}

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("earshot-resp", true), NioIoHandler.newFactory());
    private final Set<RespConnectionHandler> connections = new HashSet<>();
    private final InFlightByteLimit answers = new InFlightByteLimit();
    private final LargeTransferLimiter turns;
    private final KeyValueService service;
    private final RespAccessPolicy access;
    private final Budget budget;
    private final InetSocketAddress address;
    private CompletableFuture<?> tick = CompletableFuture.completedFuture(null);
    private long accepted;
    private long held;

    /** @throws RefusedException if it cannot listen */
    public RespServer(KeyValueService service, RespAccessPolicy access) {
        this(
                service,
                access,
                new Budget(
                        CONNECTIONS, Math.min(HELD_BYTES, Runtime.getRuntime().maxMemory() / 8)));
    }

    RespServer(KeyValueService service, RespAccessPolicy access, Budget budget) {
        this.service = service;
        this.access = access;
        this.budget = budget;
        turns = new LargeTransferLimiter(budget.connections(), budget.bytes());
        ChannelFuture bound = new ServerBootstrap()
                .group(thread)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(access.address())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new RefusedException("cannot listen on " + NetUtil.toSocketAddressString(access.address()) + ": "
                    + bound.cause().getMessage() + "; give another --port, or an address of this machine");
        }
        address = new InetSocketAddress(
                access.address().getAddress(),
                ((InetSocketAddress) bound.channel().localAddress()).getPort());
        thread.scheduleWithFixedDelay(this::reclaim, 1, 1, TimeUnit.SECONDS);
        thread.scheduleWithFixedDelay(this::passSecond, 1, 1, TimeUnit.SECONDS);
    }

    private void passSecond() {
        List.copyOf(connections).forEach(RespConnectionHandler::tick);
        turns.tick();
    }

    /** Where it listens, as {@code host:port}. */
    public String address() {
        return NetUtil.toSocketAddressString(address);
    }

    public int port() {
        return address.getPort();
    }

    private void accept(SocketChannel channel) {
        if (connections.size() >= budget.connections() || !LogInternals.admits(channel)) {
            // a TLS client could not read the reason without a handshake, which the limit is to save
            List<byte[]> reason =
                    RespReply.error("ERR max number of clients reached").parts();
            channel.writeAndFlush(Unpooled.wrappedBuffer(access.tls() == null ? reason.get(0) : new byte[0]))
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(64, 2048, turns.share));
        // where the platform lacks these options, its own times stay
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEP_ALIVE_SECONDS);
        channel.config()
                .setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_ALIVE_SECONDS / PROBES);
        channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
        if (access.tls() != null) {
            channel.pipeline().addLast(access.tls().newHandler(channel.alloc(), LogInternals.handshake(channel)));
        }
        RespSession client = new RespSession(service, access.password().getBytes(UTF_8), ++accepted);
        RespConnectionHandler connection =
                new RespConnectionHandler(channel, service, client, answers, turns, this::grown);
        connections.add(connection);
        var deadline = thread.schedule(
                () -> client.isAuthenticated() ? null : channel.close(), AUTH_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> {
            connections.remove(connection);
            deadline.cancel(false);
        });
        connection.start();
    }

    private void grown(long bytes) {
        held += bytes;
        while (bytes > 0 && held > budget.bytes() && !connections.isEmpty()) {
            RespConnectionHandler largest =
                    Collections.max(culprits(), Comparator.comparingLong(RespConnectionHandler::held));
            connections.remove(largest);
            largest.evict();
        }
    }

    /** The stalled connections if they hold more than the part of the budget that turns leave; otherwise all. */
    private Collection<RespConnectionHandler> culprits() {
        List<RespConnectionHandler> stalled =
                connections.stream().filter(RespConnectionHandler::isStalled).toList();
        long theirs = stalled.stream().mapToLong(RespConnectionHandler::held).sum();
        return theirs > turns.spare() ? stalled : connections;
    }

    /** The time of an idle log stands still, so the leader moves it when a key is due. It also records the skew. */
    void reclaim() {
        if (tick.isDone()) {
            tick = service.log()
                    .read(Read.STALE, this::upkeep)
                    .thenCompose(due -> due.value()
                            .map(service.log()::append)
                            .orElseGet(() -> CompletableFuture.completedFuture(null)));
        }
    }

    /** Runs on the log's thread, so that the clients' thread does not wait for the clock. */
    private Optional<byte[]> upkeep(KeyValueStore store) {
        if (!service.log().status().isLeader()) {
            return Optional.empty();
        }
        long skew = (service.skew().getAsLong() + SKEW_STEP_MILLIS - 1) / SKEW_STEP_MILLIS * SKEW_STEP_MILLIS;
        if (skew != store.usage().skew() && service.isUpgraded().getAsBoolean()) {
            return Optional.of(KeyValueFormat.command(
                    List.of(new KeyValueOperation(KeyValueOperation.Kind.SKEW, 0, skew, List.of()))));
        }
        return store.usage().firstDeadline() < service.clock().millis()
                ? Optional.of(KeyValueFormat.command(List.of()))
                : Optional.empty();
    }

    /** Closes the port and all connections. */
    @Override
    public void close() {
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
