package dev.earshot.cli.log.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.Read;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A connection and a rival share one turn. Seconds pass only when the test says so. */
class LargeTransferLimiterTest {
    private final RespTestCluster served = new RespTestCluster();
    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final LargeTransferLimiter turns = new LargeTransferLimiter(1024, 2 << 20);
    private final List<RespConnectionHandler> connections = new ArrayList<>();

    @AfterEach
    @SuppressWarnings("FutureReturnValueIgnored")
    void close() throws IOException {
        served.close();
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private RawRespClient connect(KeyValueService service) throws IOException {
        Channel port = new ServerBootstrap()
                .group(thread)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        RespConnectionHandler connection = new RespConnectionHandler(
                                channel,
                                service,
                                new RespSession(service, null, 1),
                                new InFlightByteLimit(),
                                turns,
                                bytes -> {});
                        connections.add(connection);
                        connection.start();
                    }
                })
                .bind(RespTestCluster.FREE)
                .syncUninterruptibly()
                .channel();
        return new RawRespClient(((InetSocketAddress) port.localAddress()).getPort());
    }

    @Test
    void a_turn_that_comes_after_the_reply_is_passed_on() throws Exception {
        LargeTransferLimiter.Turn rival = turns.new Turn(() -> {});
        assertThat(rival.take()).isTrue();
        try (RawRespClient wire = connect(served.service(0))) {
            // larger than a share in memory, but so short that it is read at once
            assertThat(wire.ask("DEL" + " k".repeat(150))).containsExactly(":0");

            thread.submit(rival::release).get();

            assertThat(thread.submit(rival::take).get()).isTrue();
        }
    }

    @Test
    void a_long_pipeline_of_large_replies_does_not_keep_its_turn() throws Exception {
        String key = "k".repeat(1000);
        String value = "x".repeat(400_000);
        assertThat(served.connect(0).ask("SET " + key + " " + value + " EX 3600"))
                .containsExactly("+OK");
        LargeTransferLimiter.Turn rival = turns.new Turn(() -> {});
        StringBuilder seconds = new StringBuilder();
        InstantSource secondPerRead = () -> {
            thread.execute(() -> {
                connections.forEach(RespConnectionHandler::tick);
                seconds.append(rival.take() ? '+' : '-');
                rival.release();
            });
            return Instant.now();
        };
        KeyValueService service =
                served.service(0, Read.LINEARIZABLE, secondPerRead.withZone(ZoneOffset.UTC), Long.MAX_VALUE);

        try (RawRespClient wire = connect(service)) {
            assertThat(wire.send(RawRespClient.request(List.of("GET", key)).repeat(60))
                            .replies(60))
                    .containsOnly("$400000 " + value);
        }

        assertThat(thread.submit(seconds::toString).get())
                .hasSizeGreaterThan(10)
                .doesNotContain("------");
    }
}
