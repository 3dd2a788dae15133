package dev.earshot.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.InputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guards of the server, with a session that only notes what reaches it. */
class WorkbenchServerTest {
    private final List<String> reached = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private WorkbenchServer server;
    private URI address;

    @BeforeEach
    void start() throws IOException {
        server = server(Duration.ofMinutes(10));
        address = URI.create(server.address());
    }

    private WorkbenchServer server(Duration patience) throws IOException {
        return new WorkbenchServer(
                0,
                patience,
                (route, form) -> {
                    reached.add(route + " " + form.fields());
                    if (form.has("refuse")) {
                        throw new InputException("<b>refused</b>");
                    }
                    if (form.has("break")) {
                        throw new IllegalStateException("planted");
                    }
                    return "{}";
                },
                new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String sent(String line, String headers, String body) throws IOException {
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String host() {
        return "Host: " + address.getAuthority() + "\r\n";
    }

    private String get(String name) throws IOException {
        return sent("GET " + address.getPath() + name, host(), "");
    }

    private String view(String headers, String body) throws IOException {
        return sent("POST " + address.getPath() + "view", headers, body);
    }

    @Test
    void the_page_and_its_library_come_from_the_class_path_under_a_strict_policy() throws IOException {
        assertThat(server.address()).matches("http://127\\.0\\.0\\.1:[0-9]+/[0-9a-f]{32}/");
        for (String name : List.of("", "page.js", "page.css", "preact.js", "blocks.css", "diagram.css")) {
            assertThat(get(name))
                    .as(name)
                    .startsWith("HTTP/1.1 200")
                    .containsIgnoringCase("Content-Security-Policy: default-src 'none'; script-src 'self';");
        }
    }

    @Test
    void no_other_file_is_served() throws IOException {
        for (String name :
                List.of("WorkbenchServer.class", "../project/maven/pom.xml", "worker/", "missing.js", "js", "a.b.js")) {
            assertThat(get(name)).as(name).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void a_request_needs_the_token() throws IOException {
        for (String path : List.of("/", "/view", "/" + "0".repeat(32) + "/view")) {
            assertThat(sent("POST " + path, host(), ""))
                    .startsWith("HTTP/1.1 403")
                    .contains("the token is missing or wrong");
            assertThat(sent("GET " + path, host(), "")).startsWith("HTTP/1.1 403");
        }
        assertThat(reached).isEmpty();
    }

    @Test
    void a_request_for_another_host_or_from_another_origin_is_refused() throws IOException {
        for (String headers : List.of(
                "",
                "Host: example.invalid\r\n",
                "Host: localhost.example.invalid:" + address.getPort() + "\r\n",
                host() + "Origin: http://example.invalid\r\n",
                host() + "Origin: http://127.0.0.1:1\r\n",
                host() + "Origin: null\r\n")) {
            assertThat(view(headers, "at=1")).as(headers).startsWith("HTTP/1.1 403");
        }
        assertThat(reached).isEmpty();

        assertThat(view(host() + "Origin: http://" + address.getAuthority() + "\r\n", "at=1"))
                .startsWith("HTTP/1.1 200");
        assertThat(view("Host: localhost:9\r\nOrigin: http://localhost:9\r\n", "at=%32"))
                .startsWith("HTTP/1.1 200");
        assertThat(reached).containsExactly("VIEW {at=1}", "VIEW {at=2}");
    }

    @Test
    void malformed_and_oversized_requests_do_not_reach_the_session() throws IOException {
        assertThat(view(host(), "at=%zz"))
                .startsWith("HTTP/1.1 400")
                .endsWith("{\"error\":\"the request is not URL-encoded\"}");
        assertThat(view(host(), "x".repeat(WorkbenchServer.REQUEST_BYTES + 1))).startsWith("HTTP/1.1 413");
        assertThat(sent("POST " + address.getPath() + "nothing", host(), "")).startsWith("HTTP/1.1 404");
        assertThat(sent("PUT " + address.getPath() + "view", host(), "")).startsWith("HTTP/1.1 405");
        assertThat(get("view")).startsWith("HTTP/1.1 404");
        assertThat(reached).isEmpty();
    }

    @Test
    void a_failure_is_answered_as_data_and_the_server_goes_on() throws IOException {
        assertThat(view(host(), "refuse=1"))
                .startsWith("HTTP/1.1 400")
                .contains("application/json", "{\"error\":\"<b>refused</b>\"}");
        assertThat(view(host(), "break=1")).startsWith("HTTP/1.1 500");
        assertThat(log.toString(StandardCharsets.UTF_8)).contains("planted");
        assertThat(view(host(), "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void a_half_sent_request_holds_up_no_other() throws IOException {
        try (Socket half = new Socket(address.getHost(), address.getPort())) {
            half.getOutputStream().write("POST / HTT".getBytes(StandardCharsets.UTF_8));

            assertThat(view(host(), "")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void a_half_sent_request_is_dropped() throws IOException {
        try (WorkbenchServer impatient = server(Duration.ofMillis(50))) {
            URI other = URI.create(impatient.address());
            String head = "POST " + other.getPath() + "view HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n";
            for (String part : List.of(head, head + "\r\nat=")) {
                try (Socket half = new Socket(other.getHost(), other.getPort())) {
                    half.setSoTimeout(120_000);
                    half.getOutputStream().write(part.getBytes(StandardCharsets.UTF_8));

                    assertThat(isClosed(half)).isTrue();
                }
            }
        }
        assertThat(reached).isEmpty();
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }
}
