package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients whose requests or replies together exceed the budget of a server. */
class CrowdTest {
    private static final String VALUE = "x".repeat(400_000);
    private static final String SET = RawRespClient.request(List.of("SET", "page", VALUE));

    private final RespTestCluster served = new RespTestCluster();
    private final RespServer server =
            served.own(new RespServer(served.service(1), RespTestCluster.PLAIN, new RespServer.Budget(64, 4 << 20)));
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() throws IOException {
        served.close();
        threads.shutdownNow();
    }

    @Test
    void large_writes_transactions_and_reads_wait_and_none_is_disconnected() throws Exception {
        List<Callable<List<String>>> clients = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            RawRespClient wire = served.connect(server).send(SET.substring(0, 100));
            clients.add(() -> {
                List<String> replies = wire.send(SET.substring(100) + "MULTI\r\n" + SET + "EXEC\r\n")
                        .replies(4);
                replies.addAll(wire.ask("GET page"));
                return replies;
            });
        }
        assertThat(served.connect(server).ask("INCR small")).containsExactly(":1");

        for (Future<List<String>> replies : threads.invokeAll(clients)) {
            assertThat(replies.get()).containsExactly("+OK", "+OK", "+QUEUED", "*1 +OK", "$400000 " + VALUE);
        }
    }

    @Test
    void clients_that_stop_in_a_large_request_hold_only_what_they_have_sent() throws IOException {
        List<RawRespClient> stalled = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            stalled.add(served.connect(server).send(SET.substring(0, 20_000)));
        }

        assertThat(served.connect(server).send(SET).reply()).isEqualTo("+OK");
        for (RawRespClient wire : stalled) {
            assertThat(wire.send(SET.substring(20_000)).reply()).isEqualTo("+OK");
        }
    }

    @Test
    @Tag("heavy")
    void stalled_clients_that_exceed_the_budget_are_closed_before_one_that_holds_more() throws IOException {
        List<RawRespClient> stalled = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            stalled.add(served.connect(server)
                    .send("MULTI\r\n" + RawRespClient.request(List.of("SET", "k", "x".repeat(300_000)))));
            stalled.get(i).replies(2);
        }

        assertThat(served.connect(server).ask("SET page " + "x".repeat(1_000_000)))
                .containsExactly("+OK");
        assertThat(stalled.stream().filter(CrowdTest::isClosed).count()).isBetween(7L, 16L);
    }

    /** In order, it would be answered only after the server had read, noticed and closed most of them. */
    @Test
    @Tag("heavy")
    void a_large_request_overtakes_frozen_clients_that_exceed_the_budget_many_times() throws IOException {
        // the least budget in which the shares of 256 connections make a quarter, as they do in a deployment
        RespServer small = served.own(
                new RespServer(served.service(1), RespTestCluster.PLAIN, new RespServer.Budget(256, 4 << 20)));
        String request = RawRespClient.request(List.of("SET", "page", "x".repeat(120_000)));
        List<RawRespClient> frozen = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            frozen.add(served.connect(small).send(request.substring(0, 118_000)));
        }

        assertThat(served.connect(small).send(request).reply()).isEqualTo("+OK");
        assertThat(frozen.stream().filter(CrowdTest::hasEnded).count()).isLessThan(100);
    }

    private static boolean hasEnded(RawRespClient wire) {
        try {
            wire.socket.setSoTimeout(1);
            return wire.socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    private static boolean isClosed(RawRespClient wire) {
        try {
            wire.ask("DISCARD");
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
