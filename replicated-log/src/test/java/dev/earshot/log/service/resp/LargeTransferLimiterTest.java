package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.Read;
import dev.earshot.specs.net.RawRespClient;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection and a rival share one turn. Seconds pass only when the test says so. */
class LargeTransferLimiterTest {
    private static final int BUDGET = 1 << 19;

    private final RespTestCluster served = new RespTestCluster();
    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final LargeTransferLimiter turns = new LargeTransferLimiter(1024, BUDGET);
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
                                new RespSession(service, RespTestCluster.PASSWORD.getBytes(UTF_8), 1),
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
        return RawRespClient.loggedIn(((InetSocketAddress) port.localAddress()).getPort(), RespTestCluster.PASSWORD);
    }

    @Test
    void a_turn_that_comes_after_the_reply_is_passed_on() throws Exception {
        LargeTransferLimiter.Turn rival = turns.new Turn(() -> {});
        assertThat(rival.take(BUDGET)).isTrue();
        try (RawRespClient wire = connect(served.service(0))) {
            // larger than a share in memory, but so short that it is read at once
            assertThat(wire.ask("DEL" + " k".repeat(150))).containsExactly(":0");

            thread.submit(rival::release).get();

            assertThat(thread.submit(() -> rival.take(BUDGET)).get()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x"})
    void a_client_that_freezes_or_trickles_in_a_request_asks_for_no_further_turn(String eachSecond) throws Exception {
        String request = RawRespClient.request(List.of("SET", "k", "x".repeat(400_000)));
        try (RawRespClient wire = connect(served.service(0))) {
            wire.send(request.substring(0, 20_000));
            awaitStall();

            for (int second = 0; second < 10; second++) {
                wire.send(eachSecond);
                assertThat(isTurnFreeAfterASecond()).isTrue();
            }

            assertThat(wire.send(request.substring(20_000 + 10 * eachSecond.length()))
                            .reply())
                    .isEqualTo("+OK");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"WATCH ", "MULTI;SET k "})
    void nor_does_a_client_that_rests_in_a_transaction(String beginning) throws Exception {
        try (RawRespClient wire = connect(served.service(0))) {
            wire.ask((beginning + "x".repeat(50_000)).split(";"));
            awaitStall();

            for (int second = 0; second < 10; second++) {
                wire.ask("PING");
                assertThat(isTurnFreeAfterASecond()).isTrue();
            }

            assertThat(wire.ask("MULTI", "EXEC").get(1)).startsWith("*");
        }
    }

    @Test
    void nor_does_a_client_that_does_not_read() throws Exception {
        String value = "x".repeat(400_000);
        served.connect(0).ask("SET k " + value);
        try (RawRespClient wire = connect(served.service(0))) {
            wire.send("GET k\r\n".repeat(40));
            awaitStall();

            for (int second = 0; second < 10; second++) {
                assertThat(isTurnFreeAfterASecond() || !isStalled()).isTrue();
            }

            assertThat(wire.replies(40)).containsOnly("$400000 " + value);
        }
    }

    /** Lets seconds pass until the server has read what there is, and has given up waiting. */
    private void awaitStall() throws Exception {
        while (!isStalled()) {
            isTurnFreeAfterASecond();
        }
    }

    private boolean isStalled() throws Exception {
        return thread.submit(() -> connections.stream().anyMatch(RespConnectionHandler::isStalled))
                .get();
    }

    private boolean isTurnFreeAfterASecond() throws Exception {
        return thread.submit(() -> {
                    connections.forEach(RespConnectionHandler::tick);
                    LargeTransferLimiter.Turn rival = turns.new Turn(() -> {});
                    boolean isFree = rival.take(BUDGET);
                    rival.release();
                    return isFree;
                })
                .get();
    }

    @Test
    void a_client_that_has_sent_little_of_the_budget_passes_its_turn_on_before_a_second_has_passed() throws Exception {
        try (RawRespClient wire = connect(served.service(0))) {
            assertThat(wire.ask("MULTI", "SET k " + "x".repeat(50_000))).containsExactly("+OK", "+QUEUED");

            assertThat(thread.submit(() -> turns.new Turn(() -> {}).take(BUDGET))
                            .get())
                    .isTrue();
        }
    }

    @Test
    void turns_reserve_only_what_they_need_and_are_given_in_order() {
        List<Integer> granted = new ArrayList<>();
        List<LargeTransferLimiter.Turn> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            int number = i;
            all.add(turns.new Turn(() -> granted.add(number)));
        }

        assertThat(all.get(0).take(BUDGET / 4)).isTrue();
        assertThat(all.get(0).isHeld()).isFalse();
        all.get(0).uses(BUDGET / 4);
        assertThat(all.get(1).take(BUDGET / 8)).isTrue();
        assertThat(all.get(2).take(BUDGET / 4)).isFalse();
        assertThat(all.get(3).take(BUDGET / 16)).isFalse();
        all.get(0).uses(0);

        assertThat(granted).containsExactly(2, 3);
    }

    /** Frozen clients that take all turns, and 100 that wait. Those that get a turn later are added to the list. */
    private void jam(List<LargeTransferLimiter.Turn> holders) {
        for (int i = 0; i < 109; i++) {
            LargeTransferLimiter.Turn[] turn = new LargeTransferLimiter.Turn[1];
            turn[0] = turns.new Turn(() -> holders.add(turn[0]));
            if (turn[0].take(BUDGET / 16)) {
                turn[0].uses(BUDGET / 16);
                holders.add(turn[0]);
            }
        }
    }

    /** Two seconds pass, after which the holders are known to have stalled. */
    private void notice(List<LargeTransferLimiter.Turn> holders) {
        List<LargeTransferLimiter.Turn> stalled = List.copyOf(holders);
        holders.clear();
        turns.tick();
        for (LargeTransferLimiter.Turn turn : stalled) {
            turn.release();
            turn.uses(0);
        }
        turns.tick();
    }

    @Test
    void the_newest_transfer_overtakes_a_queue_of_frozen_clients_in_the_next_second() {
        jam(new ArrayList<>());
        LargeTransferLimiter.Turn live = turns.new Turn(() -> {});
        assertThat(live.take(BUDGET / 16)).isFalse();

        turns.tick();

        assertThat(live.isHeld()).isTrue();
    }

    @Test
    void after_a_few_seconds_that_queue_delays_nobody_and_still_moves() {
        List<LargeTransferLimiter.Turn> holders = new ArrayList<>();
        jam(holders);
        for (int i = 0; i < 3; i++) {
            notice(holders);
        }

        for (int i = 0; i < 5; i++) {
            LargeTransferLimiter.Turn live = turns.new Turn(() -> {});
            assertThat(live.take(BUDGET / 8)).isTrue();
            assertThat(turns.new Turn(() -> {}).take(BUDGET)).isFalse();
            notice(holders);
            assertThat(holders).hasSize(9);
            live.release();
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
                seconds.append(rival.take(BUDGET) ? '+' : '-');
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
