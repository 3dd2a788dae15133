package dev.earshot.log.shell;

import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.runtime.metrics.Meters;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** The metrics of a host. They cost nothing until they are read: each then asks the loop. */
final class HostMetrics {
    /** So many open logs have meters of their own. Those of the host cover all. */
    private static final int LOGS = 100;

    private final Meters root;
    private final Meters ofHost;
    private final Map<OpenLog, Meters> ofLogs = new HashMap<>();
    private final HostRunner shell;
    private volatile CompletableFuture<?> overdue = CompletableFuture.completedFuture(true);

    HostMetrics(Meters root, HostRunner shell) {
        this.root = root;
        this.shell = shell;
        ofHost = root.beside("member", shell.name());
        ofHost.gauge("log.host.logs", "open logs", asked(() -> shell.logs().size()));
        ofHost.gauge(
                "log.host.leading",
                "logs that it leads",
                asked(() -> all(this::leads).sum()));
        ofHost.gauge(
                "log.host.leaderless",
                "logs without a leader",
                asked(() -> all(HostMetrics::leaderless).sum()));
        ofHost.gauge(
                "log.host.lag",
                "the largest lag",
                asked(() -> all(HostMetrics::lag).max().orElse(0)));
        ofHost.gauge("log.host.pending.bytes", "of requests that wait", shell.budget()::pending);
        ofHost.counter("log.host.snapshots", "snapshots taken", shell.snapshots::get);
        ofHost.counter("log.host.syncs", "syncs of the store", shell.syncs::get);
    }

    void opened(OpenLog log) {
        if (ofLogs.size() < LOGS) {
            Meters own = root.beside("member", shell.name(), "log", log.name());
            own.gauge("log.leader", "1 at the leader", asked(log, this::leads));
            own.gauge("log.commit.index", "the last index known to be committed", asked(log, ReplicaStatus::commit));
            own.gauge("log.applied.index", "the last index applied", asked(log, ReplicaStatus::applied));
            own.gauge("log.lag", "committed commands that are not applied", asked(log, HostMetrics::lag));
            own.counter("log.leader.changes", "since the log was bootstrapped", asked(log, ReplicaStatus::epoch));
            ofLogs.put(log, own);
        }
    }

    void closed(OpenLog log) {
        Meters own = ofLogs.remove(log);
        if (own != null) {
            own.close();
        }
    }

    void close() {
        ofHost.close();
        root.close();
    }

    private LongStream all(ToLongFunction<ReplicaStatus> value) {
        return shell.logs().stream().map(OpenLog::position).mapToLong(value);
    }

    private long leads(ReplicaStatus position) {
        return shell.name().equals(position.leader()) ? 1 : 0;
    }

    private static long leaderless(ReplicaStatus position) {
        return position.leader() == null ? 1 : 0;
    }

    private static long lag(ReplicaStatus position) {
        return position.commit() - position.applied();
    }

    private LongSupplier asked(OpenLog log, ToLongFunction<ReplicaStatus> value) {
        return asked(() -> value.applyAsLong(log.position()));
    }

    /** While the loop is stuck, a scrape waits for five seconds in all, and gets the values that were read last. */
    private LongSupplier asked(LongSupplier value) {
        AtomicLong last = new AtomicLong();
        return () -> {
            if (overdue.isDone()) {
                LoopTask<Long> asked = shell.loop().ask(() -> last.getAndSet(value.getAsLong()));
                if (!HostEventLoop.isAnyLoop()) {
                    asked.copy().completeOnTimeout(0L, 5, TimeUnit.SECONDS).join();
                    if (!asked.isDone()) {
                        overdue = asked;
                    }
                }
            }
            return last.get();
        };
    }
}
