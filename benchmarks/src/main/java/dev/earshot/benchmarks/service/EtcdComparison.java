package dev.earshot.benchmarks.service;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code benchmarks/run service [ETCD [LAUNCHER [SECONDS]]]}: prints Markdown tables. */
public final class EtcdComparison {
    private static final int TURNS = 3;
    private static final int WARM_UP_TURNS = 6;
    private static final int FAULTS = 3;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ServiceCluster earshot;
    private final ServiceCluster etcd;
    private final double seconds;

    private EtcdComparison(ServiceCluster earshot, ServiceCluster etcd, double seconds) {
        this.earshot = earshot;
        this.etcd = etcd;
        this.seconds = seconds;
    }

    /** Exits with 1 if a service does not start, or a request fails. The members' files then stay. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(Path.of("benchmarks/target").toAbsolutePath(), "service");
        try (ServiceCluster etcd = ServiceCluster.etcd(args.length > 0 ? args[0] : "etcd", folder.resolve("etcd"));
                ServiceCluster earshot =
                        ServiceCluster.earshot(args.length > 1 ? args[1] : "./earshot", folder.resolve("earshot"))) {
            new EtcdComparison(earshot, etcd, args.length > 2 ? Double.parseDouble(args[2]) : 1).run();
        } catch (IOException | RuntimeException e) {
            System.err.println("benchmarks/run service [ETCD [LAUNCHER [SECONDS]]]: " + e);
            System.exit(1);
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        System.exit(0);
    }

    private void run() throws IOException, InterruptedException {
        for (ServiceCluster members : List.of(etcd, earshot)) {
            for (int member = 0; member < ServiceCluster.COUNT; member++) {
                members.start(member);
            }
            awaitAll(members);
        }
        String idle = pair("MiB of all members, at the start", earshot.mebibytes(), etcd.mebibytes());
        System.out.println(
                "| clients | requests | Earshot: per second, p99 in ms, members' CPU in µs | etcd | etcd, one shared connection | throughput ÷ better etcd | p99 ÷ better etcd |\n|--:|---|--:|--:|--:|--:|--:|");
        for (int clients : List.of(64, 1, 1000)) {
            compare(clients);
        }
        System.out.println("\n| | Earshot | etcd | ratio |\n|---|--:|--:|--:|\n" + idle);
        System.out.println(pair("the same after the load", earshot.mebibytes(), etcd.mebibytes()));
        for (String signal : List.of("STOP", "KILL")) {
            System.out.println(pair(
                    "ms without writes after SIG" + signal + " to the leader",
                    failover(earshot, signal),
                    failover(etcd, signal)));
        }
    }

    private static String pair(String label, double ours, double theirs) {
        return String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %.2f |", label, ours, theirs, ours / theirs);
    }

    private void compare(int clients) throws IOException, InterruptedException {
        try (KeyValueLoad ours = new KeyValueLoad(loop, earshot, clients, clients);
                KeyValueLoad apart = new KeyValueLoad(loop, etcd, clients, clients);
                KeyValueLoad shared = new KeyValueLoad(loop, etcd, clients, 1)) {
            List<KeyValueLoad> loads = List.of(ours, apart, shared);
            List<KeyValueLoad.Figures> figures =
                    Stream.generate(KeyValueLoad.Figures::new).limit(6).toList();
            for (int turn = 0; turn < 2 * WARM_UP_TURNS; turn++) {
                ours.run(turn % 2 == 0, seconds, new KeyValueLoad.Figures());
            }
            for (int turn = -1; turn < TURNS; turn++) {
                for (int i = 0; i < loads.size(); i++) {
                    loads.get(i).run(true, seconds, turn < 0 ? new KeyValueLoad.Figures() : figures.get(i));
                    loads.get(i).run(false, seconds, turn < 0 ? new KeyValueLoad.Figures() : figures.get(3 + i));
                }
            }
            print(clients, "writes", figures.subList(0, 3));
            print(clients, "reads", figures.subList(3, 6));
        }
    }

    private static void print(int clients, String requests, List<KeyValueLoad.Figures> row) {
        System.out.printf(Locale.ROOT, "| %,d | %s |", clients, requests);
        row.forEach(it -> System.out.printf(
                Locale.ROOT, " %,.0f / %.1f / %,.0f |", it.perSecond(), it.p99Millis(), it.cpuMicros()));
        System.out.printf(
                Locale.ROOT,
                " %.2f | %.2f |%n",
                row.get(0).perSecond()
                        / Math.max(row.get(1).perSecond(), row.get(2).perSecond()),
                row.get(0).p99Millis()
                        / Math.min(row.get(1).p99Millis(), row.get(2).p99Millis()));
    }

    /** The median time from the signal to the first write that a follower acknowledges. */
    private double failover(ServiceCluster members, String signal) throws IOException, InterruptedException {
        double[] millis = new double[FAULTS];
        for (int i = 0; i < FAULTS; i++) {
            int leader = members.leader();
            KeyValueConnection survivor = members.connect(loop, (leader + 1) % ServiceCluster.COUNT);
            members.signal(leader, signal);
            long start = System.nanoTime();
            awaitWrite(survivor);
            millis[i] = (double) (System.nanoTime() - start) / 1e6;
            if (signal.equals("STOP")) {
                members.signal(leader, "CONT");
            } else {
                members.start(leader);
            }
            awaitAll(members);
            Thread.sleep(1500);
        }
        Arrays.sort(millis);
        return millis[FAULTS / 2];
    }

    private void awaitAll(ServiceCluster members) throws IOException, InterruptedException {
        for (int member = 0; member < ServiceCluster.COUNT; member++) {
            awaitWrite(members.connect(loop, member));
        }
    }

    /** Sends a write every 20 ms, since etcd drops those that reach no leader, and then closes the connection. */
    private void awaitWrite(KeyValueConnection connection) {
        CompletableFuture<String> first = new CompletableFuture<>();
        var writing = loop.scheduleWithFixedDelay(
                () -> {
                    var unused = connection.put("probe", "1").thenAccept(first::complete);
                },
                0,
                20,
                TimeUnit.MILLISECONDS);
        first.orTimeout(1, TimeUnit.MINUTES).join();
        writing.cancel(false);
        var unused = connection.channel().close();
    }
}
