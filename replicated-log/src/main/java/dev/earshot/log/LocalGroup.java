package dev.earshot.log;

import dev.earshot.log.shell.HostEventLoop;
import dev.earshot.log.shell.HostRunner;
import dev.earshot.log.shell.HostSetup;
import dev.earshot.log.shell.LocalTransport;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.storage.Founding;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The hosts p0, p1, … in one JVM, for a first program and for tests. They run the code of deployed hosts, share one
 * thread, and pass their messages by reference. Thread-safe.
 *
 * <pre>{@code
 * try (LocalGroup group = LocalGroup.of(3)) {
 *     List<ReplicatedLog<Counter>> logs = group.open("counter", Counter::new);
 *     logs.get(1).append(new byte[] {5}).join();
 *     long sum = logs.get(2).read(Read.LINEARIZABLE, counter -> counter.sum).join().value();
 *     System.out.println(sum);
 * }
 * }</pre>
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class LocalGroup implements AutoCloseable {
    private final HostEventLoop loop = new HostEventLoop("local", false);
    private final Map<String, HostRunner> running = new HashMap<>();
    private final List<LogHost> hosts = new CopyOnWriteArrayList<>();
    private final int founders;
    private final HostSetup setup;
    private final @Nullable Path directory;
    private final @Nullable MeterRegistry registry;
    private boolean isClosed;

    LocalGroup(int n, HostSetup setup, @Nullable Path directory, Founding founding, @Nullable MeterRegistry registry) {
        this.founders = n;
        this.setup = setup;
        this.directory = directory;
        this.registry = registry;
        try {
            loop.call(() -> {
                IntStream.range(0, n).forEach(i -> hosts.add(start(i, founding)));
                return n;
            });
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Starts n hosts in memory. {@link LogHost.Builder#local} takes other settings. */
    public static LocalGroup of(int n) {
        return LogHost.builder().local(n);
    }

    /** Opens a log at each host, with a new machine for each, and returns them in the order of the hosts. */
    public <S extends StateMachine> List<ReplicatedLog<S>> open(String log, Supplier<S> machines) {
        NameValidator.log(log);
        List<LogHost> all = List.copyOf(hosts);
        List<S> made = all.stream()
                .map(host -> Objects.requireNonNull(machines.get(), "the state machine is null"))
                .toList();
        if (made.size() > 1 && made.get(0) == made.get(1)) {
            throw new IllegalArgumentException(
                    "each member needs a state machine of its own; supply a new one each time");
        }
        return call(() -> {
            all.forEach(host -> host.shell.requireRunning());
            return IntStream.range(0, all.size())
                    .mapToObj(i -> new ReplicatedLog<>(all.get(i).shell, log, made.get(i)))
                    .toList();
        });
    }

    /** The number of hosts, stopped ones included. */
    public int size() {
        return hosts.size();
    }

    /** The host with this number, from 0. */
    public LogHost host(int i) {
        return hosts.get(Objects.checkIndex(i, hosts.size()));
    }

    /** Stops a host without a word to the others, as a crash would. What waits there fails. */
    public void stop(int i) {
        HostEventLoop.refuseToWait();
        LogHost host = host(i);
        loop.execute(host.shell::halt);
        host.awaitStop();
    }

    /** Stops a host if it runs, and starts it again: from its folder, or else with a new disk. Open its logs again. */
    public LogHost restart(int i) {
        stop(i);
        return call(() -> {
            if (host(i).shell.stopped().isDone()) {
                hosts.set(i, start(i, Founding.IF_EMPTY));
            }
            return host(i);
        });
    }

    /** Starts a further host. It is a member of no log until it has opened it, and a member has added it. */
    public LogHost add() {
        return call(() -> {
            LogHost host = start(hosts.size(), Founding.IF_EMPTY);
            hosts.add(host);
            return host;
        });
    }

    private <T> T call(Supplier<T> work) {
        HostEventLoop.refuseToWait();
        return loop.call(() -> {
            if (isClosed) {
                throw new RefusedException("the group is closed");
            }
            return work.get();
        });
    }

    private LogHost start(int i, Founding founding) {
        SortedMap<String, String> known = new TreeMap<>();
        for (int p = 0; p < Math.max(founders, i + 1); p++) {
            known.put("p" + p, address(p));
        }
        String name = "p" + i;
        Path folder = directory == null ? null : directory.resolve(name);
        Meters meters = registry == null ? null : Meters.in(registry);
        HostRunner shell =
                HostRunner.start(name, known, setup, loop, new LocalTransport(name, running), folder, founding, meters);
        return new LogHost(shell, address(i), false);
    }

    private static String address(int i) {
        return "local:" + (i + 1);
    }

    /** Lets the requests that wait complete, for one timeout at most, and stops all hosts and their threads. */
    @Override
    public void close() {
        loop.execute(() -> {
            if (!isClosed) {
                isClosed = true;
                CompletableFuture<?>[] drained =
                        hosts.stream().map(host -> host.shell.drain()).toArray(CompletableFuture<?>[]::new);
                CompletableFuture<?>[] stopped =
                        hosts.stream().map(host -> host.shell.stopped()).toArray(CompletableFuture<?>[]::new);
                CompletableFuture.allOf(drained)
                        .thenRun(() -> loop.execute(() -> hosts.forEach(host -> host.shell.halt())));
                CompletableFuture.allOf(stopped).whenComplete((closed, failure) -> loop.end());
            }
        });
        if (!HostEventLoop.isAnyLoop()) {
            loop.awaitEnd();
        }
    }
}
