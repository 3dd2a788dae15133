package dev.earshot.log.service.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.specs.net.RawRespClient;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis 7 or newer is the reference, and its tools are the clients. Without them on PATH, the tests are skipped. */
@Tag("heavy")
class RedisTest {
    private static final List<String> KEYS = List.of("a", "b", "ab]ab", "", "\377\r\n");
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
            "KEEPTTL",
            "EXAT 5000000000",
            "pxat 5000000000499",
            "PXAT 0",
            "persist",
            "EX",
            "what");

    private static final List<String> TIMES =
            List.of("50000", "500000000", "0", "-1", "x", "9223372036854775807", "-9223372036854775808");
    private static final List<String> DATES = List.of("5000000000", "5000000000500", "6000000000000", "1", "-1", "x");
    private static final List<String> CONDITIONS = List.of("NX", "xx", "GT", "lt", "what");
    private static final List<String> WILDCARDS =
            List.of("*", "*", "*", "?", "a", "b", "[", "]", "[^", "a-c", "c-a", "\\");

    /** Lower-case letters stand for keys, values, options, times, dates, conditions and patterns. */
    private static final String SHAPES = """
        GET k,get k,SET k v,SET k v o,SET k v o o,Set k v o o o,DEL k,DEL k k k,EXISTS k k,INCR k,DECR k
        INCRBY k v,DECRBY k v,APPEND k v,MGET k k k,MSET k v k v,DBSIZE,TTL k,PTTL k,PING,PING v,ECHO v
        SELECT 0,SELECT 1,CLIENT SETNAME k,CLIENT GETNAME,HELLO x,HELLO 4,NOSUCH k k,CLIENT nosuch
        MULTI,MULTI,MULTI,EXEC,EXEC,EXEC,EXEC,EXEC,EXEC,EXEC,DISCARD,WATCH k,WATCH k k,UNWATCH
        EXPIRE k t,EXPIRE k t nx,PEXPIRE k 500000000 xx,EXPIREAT k d c,PEXPIREAT k d,PEXPIREAT k d c c
        EXPIRETIME k,PEXPIRETIME k,PERSIST k,SETEX k t v,PSETEX k 500000000 v,SETNX k v,GETSET k v,UNLINK k k
        GETEX k,GETEX k o,GETEX k o o,GETEX k PXAT d,GETDEL k,STRLEN k,TYPE k,FLUSHALL,FLUSHDB async
        KEYS p,KEYS p,SCAN 0 COUNT 999 MATCH p,SCAN 0 TYPE hash COUNT 999,SCAN x,SCAN 0 COUNT 0
        CONFIG GET databas*""";
    /** By a request that only servers with these commands take: Redis 8.4, or Valkey 9. */
    private static final Map<String, String> NEWER_SHAPES = new TreeMap<>(Map.of(
            "SET a b IFEQ c", "SET k 1,SET k v IFEQ 1,SET k v o IFEQ v,SET k v o o ifeq 1,SET k v PXAT d",
            "DELEX a", "DELEX k,DELEX k IFEQ 1,DELEX k ifne v,SET k v o IFNE 1",
            "DELIFEQ a b", "DELIFEQ k 1,DELIFEQ k v"));

    private final RespTestCluster served = new RespTestCluster();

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
                            "--requirepass",
                            RespTestCluster.PASSWORD,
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
    private static List<String> request(SplittableRandom random, List<String> shapes) {
        String shape = any(random, shapes);
        List<String> words = new ArrayList<>();
        for (String part : shape.split(" ")) {
            switch (part) {
                case "k" -> words.add(any(random, KEYS));
                case "v" -> words.add(any(random, VALUES));
                case "o" -> words.addAll(List.of(any(random, OPTIONS).split(" ")));
                case "t" -> words.add(any(random, TIMES));
                case "d" -> words.add(any(random, DATES));
                case "c" -> words.add(any(random, CONDITIONS));
                case "p" ->
                    words.add(Stream.generate(() -> any(random, WILDCARDS))
                            .limit(random.nextInt(6))
                            .collect(Collectors.joining()));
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
            word.chars()
                    .forEach(c -> line.append(
                            c < ' ' || c > '~' || c == '\\' ? "\\x%02x".formatted(c) : Character.toString(c)));
            line.append("\" ");
        }
        return line + (words.size() % 2 == 0 ? "\n" : "\r\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void random_pipelines_of_two_clients_get_the_replies_of_redis(int protocol) throws IOException {
        int[] port = new int[1];
        Process redis = redis(port);
        try (RawRespClient first = RawRespClient.loggedIn(port[0], RespTestCluster.PASSWORD);
                RawRespClient second = RawRespClient.loggedIn(port[0], RespTestCluster.PASSWORD)) {
            List<Pair> clients = List.of(new Pair(served.connect(1), first), new Pair(served.connect(2), second));
            for (Pair client : clients) {
                client.ours.ask("HELLO " + protocol);
                client.reference.ask("HELLO " + protocol);
            }
            List<String> shapes = shapes(first);
            for (int seed = 0; seed < 2000; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                clients.get(random.nextInt(2)).compare(seed, random, shapes);
            }
        } finally {
            redis.destroyForcibly().onExit().join();
        }
    }

    private static List<String> shapes(RawRespClient reference) throws IOException {
        List<String> shapes = new ArrayList<>(List.of(SHAPES.split("[,\n]")));
        for (Map.Entry<String, String> newer : NEWER_SHAPES.entrySet()) {
            if (!reference.ask(newer.getKey()).get(0).startsWith("-")) {
                shapes.addAll(List.of(newer.getValue().split(",")));
            }
        }
        if (reference.ask("INFO server").get(0).contains("valkey_version")) {
            // unlike Redis, Valkey fails a transaction at a MULTI or WATCH inside it, and checks a time first
            shapes.removeIf(shape -> shape.equals("MULTI") || shape.startsWith("GETEX"));
        }
        return shapes;
    }

    /** One client's connections to both servers. */
    private static final class Pair {
        final RawRespClient ours;
        final RawRespClient reference;
        private final List<String> queued = new ArrayList<>();

        Pair(RawRespClient ours, RawRespClient reference) {
            this.ours = ours;
            this.reference = reference;
        }

        void compare(int seed, SplittableRandom random, List<String> shapes) throws IOException {
            List<List<String>> requests = Stream.generate(() -> request(random, shapes))
                    .limit(1 + random.nextInt(50))
                    .toList();
            StringBuilder bytes = new StringBuilder();
            requests.forEach(
                    words -> bytes.append(random.nextInt(8) == 0 ? inline(words) : RawRespClient.request(words)));
            reference.send(bytes.toString());
            ours.send(bytes.toString());
            for (List<String> request : requests) {
                String expected = comparable(reference, request.get(0));
                assertThat(comparable(ours, request.get(0)))
                        .as("seed %d: %s of %s", seed, request, requests)
                        .isEqualTo(expected);
                if (expected.equals("+QUEUED")) {
                    queued.add(request.get(0));
                } else if (request.get(0).equals("MULTI") && expected.equals("+OK")) {
                    queued.clear();
                }
            }
        }

        /** The next reply, with keys in order, and of a time that depends on the clock only its number of digits. */
        private String comparable(RawRespClient wire, String command) throws IOException {
            String line = wire.line();
            if (line.matches(":\\d+")
                    && (command.endsWith("TTL") || (command.endsWith("TIME") && line.charAt(1) < '5'))) {
                return ":" + ("" + (Long.parseLong(line.substring(1)) - 1000)).length() + " digits";
            }
            if (!line.matches("\\*\\d+")) {
                return wire.reply(line);
            }
            List<String> elements = new ArrayList<>();
            for (int i = 0; i < Integer.parseInt(line.substring(1)); i++) {
                elements.add(comparable(wire, command.equals("EXEC") ? queued.get(i) : command));
            }
            return (command.matches("KEYS|SCAN") ? elements.stream().sorted().toList() : elements).toString();
        }
    }

    private String run(String input, String name, RespServer server, String arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(program(name), "-h", "127.0.0.1", "-p", "" + server.port()));
        if (name.equals("redis-benchmark")) {
            words.addAll(List.of("-a", RespTestCluster.PASSWORD));
        }
        words.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("REDISCLI_AUTH", RespTestCluster.PASSWORD);
        Process process = builder.redirectInput(
                        Files.writeString(folder.resolve("input"), input).toFile())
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
