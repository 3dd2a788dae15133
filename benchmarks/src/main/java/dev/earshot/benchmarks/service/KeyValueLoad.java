package dev.earshot.benchmarks.service;

import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Clients at the leader, each with a key of its own and one request in flight. A read must give the last write. */
final class KeyValueLoad implements AutoCloseable {
    /** The sums of some turns. */
    static final class Figures {
        private final Histogram latencies = new Histogram(3);
        private long nanos;
        private long cpuNanos;

        double perSecond() {
            return 1e9 * (double) latencies.getTotalCount() / (double) nanos;
        }

        double p99Millis() {
            return (double) latencies.getValueAtPercentile(99) / 1e6;
        }

        double cpuMicros() {
            return (double) cpuNanos / 1e3 / (double) latencies.getTotalCount();
        }
    }

    private final EventLoopGroup loop;
    private final ServiceCluster members;
    private final List<KeyValueConnection> connections = new ArrayList<>();
    private final String[] values;
    private long written = 1_000_000_000_000_000L;

    KeyValueLoad(EventLoopGroup loop, ServiceCluster members, int clients, int connectionCount)
            throws IOException, InterruptedException {
        this.loop = loop;
        this.members = members;
        values = new String[clients];
        int leader = members.leader();
        while (connections.size() < connectionCount) {
            connections.add(members.connect(loop, leader));
        }
    }

    /** Adds a turn to the figures. A turn of reads follows one of writes. */
    void run(boolean writes, double seconds, Figures figures) {
        long cpu = members.cpuNanos();
        long start = System.nanoTime();
        List<CompletableFuture<Boolean>> ended = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            int client = i;
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            ended.add(end);
            loop.execute(() -> call(client, writes, start + (long) (seconds * 1e9), figures, end));
        }
        ended.forEach(
                end -> end.orTimeout(60 + (long) seconds, TimeUnit.SECONDS).join());
        figures.nanos += System.nanoTime() - start;
        figures.cpuNanos += members.cpuNanos() - cpu;
    }

    private void call(int client, boolean writes, long until, Figures figures, CompletableFuture<Boolean> end) {
        KeyValueConnection connection = connections.get(client % connections.size());
        String key = "key/" + connections.size() + "/" + client;
        values[client] = writes ? Long.toString(++written) : values[client];
        long sent = System.nanoTime();
        var unused = (writes ? connection.put(key, values[client]) : connection.get(key))
                .whenComplete((reply, failure) -> {
                    long now = System.nanoTime();
                    figures.latencies.recordValue(now - sent);
                    if (failure != null || !(writes || reply.contains(values[client]))) {
                        end.completeExceptionally(
                                failure != null ? failure : new IOException("a stale read of " + key));
                    } else if (now - until < 0) {
                        call(client, writes, until, figures, end);
                    } else {
                        end.complete(true);
                    }
                });
    }

    @Override
    public void close() {
        connections.forEach(it -> {
            var unused = it.channel().close().awaitUninterruptibly();
        });
    }
}
