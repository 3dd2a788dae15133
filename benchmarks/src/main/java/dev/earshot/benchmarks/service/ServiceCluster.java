package dev.earshot.benchmarks.service;

import dev.earshot.log.LogClient;
import dev.earshot.log.LogInternals;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The three processes of a service, on loopback and with their default settings. */
abstract class ServiceCluster implements AutoCloseable {
    static final int COUNT = 3;

    final Path folder;
    final Path file;

    /** Of each member in turn, that for peers and that for clients. */
    private final List<Integer> ports;

    private final Map<Integer, Process> running = new TreeMap<>();

    private ServiceCluster(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        file = Loopback.write(folder, COUNT, "journal = data");
        ports = Pattern.compile("port = (\\d+)")
                .matcher(Files.readString(file))
                .results()
                .map(it -> Integer.valueOf(it.group(1)))
                .toList();
    }

    abstract List<String> command(int member);

    abstract KeyValueConnection speak(Channel channel);

    abstract int leader() throws IOException;

    int port(int member, boolean isForClients) {
        return ports.get(2 * member + (isForClients ? 1 : 0));
    }

    void start(int member) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(member))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("p" + member + ".txt").toFile()));
        builder.environment().put("EARSHOT_PASSWORD", RespConnection.PASSWORD);
        running.put(member, builder.start());
    }

    void signal(int member, String name) throws IOException, InterruptedException {
        long pid = List.copyOf(running.values()).get(member).pid();
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid)
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Waits up to a minute for the port to open. */
    KeyValueConnection connect(EventLoopGroup loop, int member) throws InterruptedException, IOException {
        for (int tries = 0; tries < 600; tries++) {
            var connected = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.AUTO_READ, false)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect("127.0.0.1", port(member, true))
                    .await();
            if (connected.isSuccess()) {
                KeyValueConnection connection = CompletableFuture.supplyAsync(() -> speak(connected.channel()), loop)
                        .join();
                connected.channel().config().setAutoRead(true);
                return connection;
            }
            Thread.sleep(100);
        }
        throw new IOException("p" + member + " does not open its port; its output is in " + folder);
    }

    long cpuNanos() {
        return running.values().stream()
                .mapToLong(it -> it.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    /** The resident memory of all three, on Linux. */
    double mebibytes() throws IOException {
        long kibibytes = 0;
        for (Process each : running.values()) {
            for (String line : Files.readAllLines(Path.of("/proc/" + each.pid() + "/status"))) {
                kibibytes += line.startsWith("VmRSS") ? Long.parseLong(line.replaceAll("\\D", "")) : 0;
            }
        }
        return kibibytes / 1024.0;
    }

    @Override
    public void close() {
        running.values().forEach(it -> it.destroyForcibly().onExit().join());
    }

    static ServiceCluster earshot(String launcher, Path folder) throws IOException {
        return new ServiceCluster(folder) {
            @Override
            List<String> command(int member) {
                return List.of(
                        launcher,
                        "log",
                        "serve",
                        file.toString(),
                        "p" + member,
                        "--port",
                        "" + port(member, true),
                        // the members of etcd talk without TLS too
                        "--insecure",
                        "--first-start=" + !LogInternals.hasStore(GroupConfig.read(file), "p" + member));
            }

            @Override
            KeyValueConnection speak(Channel channel) {
                return new RespConnection(channel);
            }

            @Override
            int leader() {
                GroupConfig group = GroupConfig.read(file);
                try (LogClient client = LogClient.connect(group, "kv")) {
                    return group.indexOf(client.status().join().leader().orElseThrow());
                }
            }
        };
    }

    static ServiceCluster etcd(String program, Path folder) throws IOException {
        return new ServiceCluster(folder) {
            private String url(int member, boolean isForClients) {
                return "http://127.0.0.1:" + port(member, isForClients);
            }

            @Override
            List<String> command(int member) {
                return List.of(
                        program,
                        "--name=p" + member,
                        "--data-dir=" + folder.resolve("p" + member),
                        "--listen-client-urls=" + url(member, true),
                        "--advertise-client-urls=" + url(member, true),
                        "--listen-peer-urls=" + url(member, false),
                        "--initial-advertise-peer-urls=" + url(member, false),
                        "--logger=zap",
                        "--log-level=error",
                        "--initial-cluster="
                                + IntStream.range(0, COUNT)
                                        .mapToObj(p -> "p" + p + "=" + url(p, false))
                                        .collect(Collectors.joining(",")));
            }

            @Override
            KeyValueConnection speak(Channel channel) {
                return new GrpcConnection(channel);
            }

            @Override
            int leader() throws IOException {
                for (int member = 0; member < COUNT; member++) {
                    try (InputStream in = URI.create(url(member, true) + "/metrics")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY)
                            .getInputStream()) {
                        if (new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                .contains("\netcd_server_is_leader 1")) {
                            return member;
                        }
                    }
                }
                throw new IOException("etcd has no leader; its output is in " + folder);
            }
        };
    }
}
