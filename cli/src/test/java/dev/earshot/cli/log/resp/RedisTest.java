package dev.earshot.cli.log.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis 7 or newer is the reference, and its tools are the clients. Without them on PATH, the tests are skipped. */
@Tag("heavy")
class RedisTest {
    private static final List<String> KEYS = List.of("a", "b", "c", "", "\377\r\n");
    private static final List<String> VALUES = List.of(
            "0",
            "1",
            "-1",
            "17",
            "007",
            "+1",
            "-0",
            " 1",
            "1.5",
            "",
            "x",
            "\0\376\n",
            "9223372036854775807",
            "-9223372036854775808",
            "9223372036854775808",
            "y".repeat(200));
    /** Each time to live is refused, or outlasts the test. */
    private static final List<String> OPTIONS = List.of(
            "NX",
            "xx",
            "GET",
            "get",
            "EX 100000",
            "px 100000000",
            "EX 0",
            "PX -1",
            "EX x",
            "EX 9223372036854775",
            "PX 9223372036854775807",
            "EX",
            "what");

    private final Served served = new Served();

    @TempDir
    Path folder;

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    private static String program(String name) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), name + " is not on PATH");
        return found.orElseThrow().toString();
    }

    /** Redis cannot choose a port, so another is tried if that one was taken meanwhile. */
    private Process redis(int[] port) throws IOException {
        for (int attempt = 0; attempt < 10; attempt++) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port[0] = free.getLocalPort();
            }
            Process redis = new ProcessBuilder(
                            program("redis-server"),
                            "--bind",
                            "127.0.0.1",
                            "--port",
                            "" + port[0],
                            "--save",
                            "",
                            "--databases",
                            "1")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            BufferedReader log = redis.inputReader(UTF_8);
            if (log.lines().anyMatch(line -> line.contains("Ready to accept connections"))) {
                return redis;
            }
        }
        throw new IOException("redis-server does not start");
    }

    private static String any(SplittableRandom random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Without AUTH: Redis sends no reply to a failed one while earlier replies are unsent. */
    private static List<String> request(SplittableRandom random) {
        String shape = any(
                random,
                List.of(
                        "GET k",
                        "get k",
                        "SET k v",
                        "SET k v o",
                        "SET k v o o",
                        "Set k v o o o",
                        "DEL k",
                        "DEL k k k",
                        "EXISTS k k",
                        "INCR k",
                        "DECR k",
                        "INCRBY k v",
                        "DECRBY k v",
                        "APPEND k v",
                        "MGET k k k",
                        "MSET k v k v",
                        "DBSIZE",
                        "TTL k",
                        "PTTL k",
                        "PING",
                        "PING v",
                        "ECHO v",
                        "SELECT 0",
                        "SELECT 1",
                        "CLIENT SETNAME k",
                        "CLIENT GETNAME",
                        "HELLO x",
                        "HELLO 4",
                        "NOSUCH k k",
                        "CLIENT nosuch"));
        List<String> words = new ArrayList<>();
        for (String part : shape.split(" ")) {
            switch (part) {
                case "k" -> words.add(any(random, KEYS));
                case "v" -> words.add(any(random, VALUES));
                case "o" -> words.addAll(List.of(any(random, OPTIONS).split(" ")));
                default -> words.add(part);
            }
        }
        int wrong = random.nextInt(20);
        if (wrong == 0) {
            words.add("more");
        } else if (wrong == 1 && words.size() > 1 && !shape.startsWith("NOSUCH") && !shape.startsWith("HELLO")) {
            words.remove(words.size() - 1);
        }
        return words;
    }

    private static String inline(List<String> words) {
        StringBuilder line = new StringBuilder();
        for (String word : words) {
            line.append('"');
            word.chars().forEach(c -> line.append(c < ' ' || c > '~' ? "\\x%02x".formatted(c) : Character.toString(c)));
            line.append("\" ");
        }
        return line + (words.size() % 2 == 0 ? "\n" : "\r\n");
    }

    @Test
    void random_pipelines_get_the_replies_of_redis() throws IOException {
        int[] port = new int[1];
        Process redis = redis(port);
        try (Wire reference = new Wire(port[0])) {
            Wire ours = served.connect(1);
            for (int seed = 0; seed < 2000; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                List<List<String>> requests = Stream.generate(() -> request(random))
                        .limit(1 + random.nextInt(50))
                        .toList();
                StringBuilder bytes = new StringBuilder();
                requests.forEach(words -> bytes.append(random.nextInt(8) == 0 ? inline(words) : Wire.request(words)));
                reference.send(bytes.toString());
                ours.send(bytes.toString());
                for (List<String> request : requests) {
                    assertThat(timeless(request, ours.reply()))
                            .as("seed %d: %s", seed, request)
                            .isEqualTo(timeless(request, reference.reply()));
                }
            }
        } finally {
            redis.destroyForcibly().onExit().join();
        }
    }

    /** A time to live counts by its number of digits. */
    private static String timeless(List<String> request, String reply) {
        return request.get(0).endsWith("TTL") && reply.matches(":\\d+")
                ? ":" + ("" + (Long.parseLong(reply.substring(1)) - 1)).length() + " digits"
                : reply;
    }

    private String run(String input, String name, RespServer server, String arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(program(name), "-h", "127.0.0.1", "-p", "" + server.port()));
        words.addAll(List.of(arguments.split(" ")));
        Process process = new ProcessBuilder(words)
                .redirectInput(Files.writeString(folder.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as(printed).isZero();
        return printed;
    }

    @Test
    void redis_cli_and_redis_benchmark_work_unchanged() throws IOException {
        RespServer server = served.serve(served.service(1));

        assertThat(run("set a 1\nincr a\n", "redis-cli", server, "--no-raw")).isEqualTo("OK\n(integer) 2\n");
        assertThat(run("incr a\n".repeat(1000), "redis-cli", server, "--pipe")).endsWith("errors: 0, replies: 1000\n");
        assertThat(run("", "redis-benchmark", server, "-q -n 3200 -c 4 -P 16 -t ping,set,get,incr,mset"))
                .contains("PING_INLINE: ", "MSET (10 keys): ")
                .doesNotContainIgnoringCase("warning")
                .doesNotContainIgnoringCase("error");
        assertThat(run("", "redis-cli", server, "get a")).isEqualTo("1002\n");
    }
}
