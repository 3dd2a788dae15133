package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.runtime.typed.MemberBehavior.Propose;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Books seats: {@code PUT /seats/12} with a name claims seat 12. Each seat is one instance of consensus, so exactly one
 * claimant gets it, whichever nodes are asked. {@code GET /seats/12} names the holder.
 */
final class Seats {
    /** A member takes this many instances in any order. */
    private static final int SEATS = 4000;

    private static final int LONGEST_NAME = 200;
    private static final String PATH = "/seats/";

    static {
        // the JDK's server then hangs up on a client whose request is not complete after so many seconds
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
    }

    private final ActorRef<Command<String, String>> member;
    private final ActorSystem<?> system;
    private final Executor threads;

    private Seats(ActorRef<Command<String, String>> member, ActorSystem<?> system, Executor threads) {
        this.member = member;
        this.system = system;
        this.threads = threads;
    }

    /** An actor with one member of the group, and an HTTP server on loopback. */
    static Behavior<Void> create(
            MemberBehavior<String, String, ?> algorithm, int n, int process, int port, Consumer<URI> listening) {
        var behavior = algorithm
                .values(String.class)
                .sharingProposals()
                .create("seats", n, process);
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30), 0.2);
        return Behaviors.setup(context -> {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
            // a client that stalls holds a thread, so the others must not queue for one
            var threads = Executors.newCachedThreadPool();
            var member = context.spawn(Behaviors.supervise(behavior).onFailure(backoff), "seats", MemberBehavior.props());
            server.createContext(PATH, new Seats(member, context.getSystem(), threads)::serve);
            server.setExecutor(threads);
            server.start();
            listening.accept(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + PATH));
            return Behaviors.receive(Void.class)
                    .onSignal(PostStop.class, stopped -> {
                        server.stop(0);
                        threads.shutdown();
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private void serve(HttpExchange request) throws IOException {
        String seat = request.getRequestURI().getPath().substring(PATH.length());
        byte[] body = request.getRequestBody().readNBytes(LONGEST_NAME + 1);
        String name = new String(body, UTF_8).strip();
        String method = request.getRequestMethod();
        if (!method.equals("PUT") && !method.equals("GET")) {
            request.getResponseHeaders().add("Allow", "GET, PUT");
            answer(request, 405, "claim a seat with PUT, or look at it with GET");
        } else if (!seat.matches("[1-9][0-9]{0,8}") || Integer.parseInt(seat) > SEATS) {
            answer(request, 404, "the seats are numbered from 1 to " + SEATS);
        } else if (method.equals("GET")) {
            look(request, Integer.parseInt(seat));
        } else if (name.isEmpty() || body.length > LONGEST_NAME || name.contains("\uFFFD")) {
            answer(request, 400, "send a name of 1 to " + LONGEST_NAME + " bytes in UTF-8");
        } else {
            claim(request, Integer.parseInt(seat), name);
        }
    }

    private void claim(HttpExchange request, int seat, String name) {
        Duration timeout = system.settings().config().getDuration("claim-timeout");
        CompletionStage<Decision<String>> decided = AskPattern.askWithStatus(
                member, replyTo -> new Propose<>(seat, name, replyTo), timeout, system.scheduler());
        decided.whenCompleteAsync(
                (decision, failure) -> {
                    if (failure == null) {
                        String holder = decision.value();
                        answer(request, holder.equals(name) ? 200 : 409, "seat " + seat + " belongs to " + holder);
                    } else {
                        system.log().warn("no decision on seat {}: {}", seat, failure.getMessage());
                        answer(request, 503, "the claim may still win; repeat it here or at another node");
                    }
                },
                threads);
    }

    private void look(HttpExchange request, int seat) {
        Duration timeout = system.settings().config().getDuration("claim-timeout");
        CompletionStage<Optional<Decision<String>>> known = AskPattern.askWithStatus(
                member, replyTo -> new MemberBehavior.Read<>(seat, replyTo), timeout, system.scheduler());
        known.whenCompleteAsync(
                (decision, failure) -> {
                    if (failure != null) {
                        system.log().warn("cannot read seat {}: {}", seat, failure.getMessage());
                        answer(request, 503, "ask again here or at another node");
                    } else if (decision.isPresent()) {
                        answer(request, 200, "seat " + seat + " belongs to " + decision.get().value());
                    } else {
                        answer(request, 404, "seat " + seat + " has no known holder");
                    }
                },
                threads);
    }

    private void answer(HttpExchange request, int status, String text) {
        try (request) {
            byte[] body = (text + "\n").getBytes(UTF_8);
            request.getResponseHeaders().add("Content-Type", "text/plain; charset=utf-8");
            request.sendResponseHeaders(status, body.length);
            request.getResponseBody().write(body);
        } catch (IOException e) {
            system.log().debug("a client has left before its answer", e);
        }
    }
}
