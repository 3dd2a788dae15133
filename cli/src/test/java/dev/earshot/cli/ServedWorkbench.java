package dev.earshot.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code earshot ui} on a thread of this JVM, asked as the page asks it. */
final class ServedWorkbench implements AutoCloseable {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Thread thread;
    private final String address;

    ServedWorkbench(Path directory, String... args) {
        CompletableFuture<String> printed = new CompletableFuture<>();
        PrintStream out = new PrintStream(
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        String text = toString(StandardCharsets.UTF_8);
                        if (text.endsWith("\n")) {
                            printed.complete(
                                    text.substring(text.indexOf("http")).strip());
                        }
                    }
                },
                true,
                StandardCharsets.UTF_8);
        Console console = new Console(
                directory,
                directory.resolve("target/caches"),
                out,
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        thread = new Thread(() -> {
            Shell.run(console, Stream.concat(Stream.of("ui"), Stream.of(args)).toArray(String[]::new));
            printed.completeExceptionally(new AssertionError(err.toString(StandardCharsets.UTF_8)));
        });
        thread.start();
        address = printed.join();
    }

    String address() {
        return address;
    }

    /** The answer, also if it is an error. */
    JsonNode post(String route, String fields) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create(address + route).toURL().openConnection(Proxy.NO_PROXY);
        http.setDoOutput(true);
        http.getOutputStream().write(fields.getBytes(StandardCharsets.UTF_8));
        try (InputStream in = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
            return new ObjectMapper().readTree(in);
        }
    }

    /** The first status that is such. */
    JsonNode status(Predicate<JsonNode> such) throws IOException {
        JsonNode status = post("status", "");
        while (!such.test(status)) {
            status = post("status", "seen=" + status.get("version"));
        }
        return status;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
