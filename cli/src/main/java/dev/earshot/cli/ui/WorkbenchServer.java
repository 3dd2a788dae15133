package dev.earshot.cli.ui;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.ui.WorkbenchSession.Route;
import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.RequestForm;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** HTTP on loopback. Every path begins with a random token, and only the page itself may ask. */
final class WorkbenchServer implements AutoCloseable {
    static final int REQUEST_BYTES = 64 << 10;
    static final int UPLOAD_BYTES = 64 << 20;

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final String JSON = "application/json";

    private record Response(int status, String type, String text) {}

    private final HttpServer http;
    private final DeadlineExecutor threads;
    private final BiFunction<Route, RequestForm, String> session;
    private final PrintStream log;
    private final String prefix;

    /**
     * @param port 0 for a free one
     * @param patience how long a client may take to send its request, and again to read the answer
     */
    WorkbenchServer(int port, Duration patience, BiFunction<Route, RequestForm, String> session, PrintStream log)
            throws IOException {
        byte[] token = new byte[16];
        new SecureRandom().nextBytes(token);
        this.prefix = "/" + HexFormat.of().formatHex(token) + "/";
        this.session = session;
        this.log = log;
        this.threads = new DeadlineExecutor(patience);
        this.http =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        http.setExecutor(threads);
        http.createContext("/", this::handle);
        http.start();
    }

    String address() {
        return "http://127.0.0.1:" + http.getAddress().getPort() + prefix;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = response(exchange);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", response.type() + "; charset=utf-8");
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "same-origin");
            headers.set("Cache-Control", "no-store");
            // on a connection that stays open, Nagle's algorithm would hold the body back for 40 ms
            headers.set("Connection", "close");
            byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), isHead ? -1 : body.length);
            exchange.getResponseBody().write(isHead ? new byte[0] : body);
        }
    }

    private Response response(HttpExchange exchange) throws IOException {
        List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
        // any port, as a tunnel may have another one; a name that is rebound to this address is none of these
        if (hosts.size() != 1 || !hosts.get(0).matches("(127\\.0\\.0\\.1|localhost)(:[0-9]{1,5})?")) {
            return error(403, "the Host is not 127.0.0.1 or localhost");
        }
        if (!exchange.getRequestHeaders().getOrDefault("Origin", List.of()).stream()
                .allMatch(("http://" + hosts.get(0))::equals)) {
            return error(403, "the request comes from another Origin");
        }
        String path = String.valueOf(exchange.getRequestURI().getRawPath());
        if (path.length() < prefix.length() || !isSame(path.substring(0, prefix.length()), prefix)) {
            return error(403, "the token is missing or wrong; open the whole address that earshot ui has printed");
        }
        String name = path.substring(prefix.length());
        return switch (exchange.getRequestMethod()) {
            case "GET" ->
                WebAssets.named(name.isEmpty() ? "index.html" : name)
                        .map(asset -> new Response(200, asset.type(), asset.text()))
                        .orElseGet(() -> error(404, "there is no such file"));
            case "POST" -> posted(name, exchange);
            default -> error(405, "only GET and POST are answered");
        };
    }

    private static boolean isSame(String given, String secret) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    private Response posted(String name, HttpExchange exchange) throws IOException {
        Route route = Stream.of(Route.values())
                .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElse(null);
        if (route == null) {
            return error(404, "there is no such request");
        }
        int limit = route == Route.UPLOAD ? UPLOAD_BYTES : REQUEST_BYTES;
        byte[] body = exchange.getRequestBody().readNBytes(limit + 1);
        if (body.length > limit) {
            return error(413, "the request has more than " + limit + " bytes");
        }
        threads.pause();
        try {
            return new Response(
                    200, JSON, session.apply(route, RequestForm.parse(new String(body, StandardCharsets.UTF_8))));
        } catch (InputException | WorkerProcess.Failure e) {
            return error(400, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            e.printStackTrace(log);
            return error(
                    500,
                    "internal error: " + e
                            + "; please report it with what the terminal shows, in the form \"Bug report\" of Earshot's repository");
        } finally {
            threads.resume();
        }
    }

    private static Response error(int status, String why) {
        return new Response(status, JSON, JsonBuilder.of("error", why).toString());
    }

    @Override
    public void close() {
        http.stop(0);
        threads.close();
    }
}
