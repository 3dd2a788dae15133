package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.typed.MemberBehavior;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in one actor system, each with its journal and its HTTP server. */
class SeatsTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path journals;

    private static ActorSystem<Void> system;
    private static List<URI> nodes;

    @BeforeAll
    static void start() {
        start(3);
    }

    private static void start(int running) {
        var addresses = Stream.generate(CompletableFuture<URI>::new).limit(running).toList();
        Behavior<Void> guardian = Behaviors.setup(context -> {
            for (int p = 0; p < running; p++) {
                var algorithm = MemberBehavior.of(MyLastVoting<String>::new);
                context.spawn(Seats.create(algorithm, 3, p, 0, addresses.get(p)::complete), "p" + p);
            }
            return Behaviors.empty();
        });
        var settings = Map.of(
                "akka.actor.provider", "local",
                "akka.coordinated-shutdown.exit-jvm", "off",
                "claim-timeout", "2m",
                "earshot.member.nodes", List.of(),
                "earshot.member.first-start", system == null,
                "earshot.member.journal", journals.toString());
        system = ActorSystem.create(guardian, "test", ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
        nodes = addresses.stream().map(it -> it.orTimeout(2, TimeUnit.MINUTES).join()).toList();
    }

    @AfterAll
    static void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static CompletableFuture<String> claim(int node, int seat, String name) {
        return send(request(node, seat).PUT(HttpRequest.BodyPublishers.ofString(name)));
    }

    private static HttpRequest.Builder request(int node, int seat) {
        return HttpRequest.newBuilder(nodes.get(node).resolve("" + seat));
    }

    private static CompletableFuture<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(it -> it.statusCode() + " " + it.body().strip());
    }

    @Test
    void a_lone_claim_wins_at_any_node_and_outlives_a_restart() {
        for (int seat = 1; seat <= 3; seat++) {
            assertEquals("200 seat " + seat + " belongs to alice", claim(seat - 1, seat, "alice").join());
        }

        stop();
        start();

        assertEquals("409 seat 1 belongs to alice", claim(2, 1, "bob").join());
        assertEquals("200 seat 1 belongs to alice", claim(1, 1, "alice").join());
    }

    @Test
    void exactly_one_of_three_rivals_gets_a_seat() {
        for (int seat = 10; seat < 20; seat++) {
            var claims = List.of(claim(0, seat, "alice"), claim(1, seat, "bob"), claim(2, seat, "carol"));

            var answers = claims.stream().map(CompletableFuture::join).sorted().toList();

            String holder = answers.get(0).substring("200".length());
            assertEquals(List.of("200" + holder, "409" + holder, "409" + holder), answers);
        }
    }

    @Test
    void looking_at_a_seat_does_not_claim_it() {
        assertEquals("404 seat 40 has no known holder", send(request(0, 40)).join());
        assertEquals("200 seat 40 belongs to alice", claim(1, 40, "alice").join());
        assertEquals("200 seat 40 belongs to alice", send(request(1, 40)).join());
    }

    @Test
    void a_node_that_reaches_no_other_calls_no_seat_free() {
        assertEquals("200 seat 41 belongs to alice", claim(0, 41, "alice").join());
        stop();
        start(1);
        try {
            assertEquals("503 ask again here or at another node", send(request(0, 42)).join());
        } finally {
            stop();
            start();
        }
    }

    @Test
    void clients_that_stall_hold_up_no_other() throws IOException {
        List<Socket> stalled = new ArrayList<>();
        try {
            while (stalled.size() < 40) {
                Socket client = new Socket(nodes.get(0).getHost(), nodes.get(0).getPort());
                stalled.add(client);
                client.getOutputStream().write("PUT /seats/50 HTTP/1.1\r\nContent-Length: 3\r\n\r\n".getBytes(UTF_8));
            }

            assertEquals("200 seat 50 belongs to alice", claim(0, 50, "alice").join());
        } finally {
            for (Socket client : stalled) {
                client.close();
            }
        }
    }

    @Test
    void a_bad_claim_is_refused() {
        assertEquals("404 the seats are numbered from 1 to 4000", claim(0, 0, "alice").join());
        assertEquals("400 send a name of 1 to 200 bytes in UTF-8", claim(0, 30, " ").join());
    }
}
