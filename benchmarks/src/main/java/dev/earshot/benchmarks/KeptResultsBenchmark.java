package dev.earshot.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What many results cost three members with default settings and real folders. Their frames go through memory. It uses
 * only the API, so it also runs with the jar of another release.
 */
@NullMarked
public final class KeptResultsBenchmark {
    private static final int N = 3;
    private static final int IN_FLIGHT = 1024;
    private static final int RESTARTS = 9;

    private final GroupConfig group;
    private final Map<Integer, Consumer<byte[]>> ears = new ConcurrentHashMap<>();
    private final List<Member<Integer, Integer>> members = new ArrayList<>();
    private long decided;

    private KeptResultsBenchmark(Path folder) throws IOException {
        group = GroupConfig.read(Loopback.write(folder, N, ""));
        for (int p = 0; p < N; p++) {
            members.add(start(p, true));
        }
    }

    /** Takes an empty folder, and then the rising numbers of results at which it reports. */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        var benchmark = new KeptResultsBenchmark(folder);
        System.out.println(
                "| results | instances a second | CPU µs for each | heap of all, MB | restart, ms | folder, MB |");
        for (String count : Arrays.asList(args).subList(1, args.length)) {
            System.out.println(benchmark.measure(Long.parseLong(count), folder.resolve("journal/p0")));
        }
        benchmark.members.forEach(Member::close);
    }

    private Member<Integer, Integer> start(int p, boolean isFirst) {
        Carrier memory = new Carrier() {
            @Override
            public void open(Consumer<byte[]> arrived, Consumer<RuntimeException> failed) {
                ears.put(p, arrived);
            }

            @Override
            public void send(int to, byte[] frame) {
                ears.getOrDefault(to, lost -> {}).accept(frame);
            }

            @Override
            public void close() {
                ears.remove(p);
            }
        };
        return Member.of(LastVoting<Integer>::new)
                .carrier(memory)
                .firstStart(isFirst)
                .notices(line -> {})
                .join(group, "p" + p);
    }

    private String measure(long count, Path ofMember) throws IOException {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        double instances = (double) (count - decided);
        long cpu = system.getProcessCpuTime();
        long began = System.nanoTime();
        decideUpTo(count);
        double rate = instances * 1e9 / (System.nanoTime() - began);
        double micros = (system.getProcessCpuTime() - cpu) / 1e3 / instances;
        System.gc();
        long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        double restart = medianRestartMillis();
        try (Stream<Path> files = Files.list(ofMember)) {
            long bytes = files.mapToLong(it -> it.toFile().length()).sum();
            return String.format(
                    Locale.ROOT,
                    "| %,d | %,.0f | %.1f | %d | %.0f | %d |",
                    count,
                    rate,
                    micros,
                    heap >> 20,
                    restart,
                    bytes >> 20);
        }
    }

    private void decideUpTo(long last) {
        Semaphore room = new Semaphore(N * IN_FLIGHT);
        while (decided < last) {
            room.acquireUninterruptibly(N);
            long instance = ++decided;
            for (Member<Integer, Integer> member : members) {
                var unused = member.propose(instance, (int) instance).whenComplete((result, failure) -> {
                    if (failure != null) {
                        System.err.println("instance " + instance + " has failed: " + failure);
                        Runtime.getRuntime().halt(1);
                    }
                    room.release();
                });
            }
        }
        room.acquireUninterruptibly(N * IN_FLIGHT);
    }

    /** From the start of p0 until it has read its latest result. Before each, the group decides further instances. */
    private double medianRestartMillis() {
        double[] millis = new double[RESTARTS];
        for (int i = 0; i < RESTARTS; i++) {
            decideUpTo(decided + 2L * IN_FLIGHT);
            members.get(0).close();
            long began = System.nanoTime();
            members.set(0, start(0, false));
            if (members.get(0).read(decided).toCompletableFuture().join().isEmpty()) {
                throw new IllegalStateException("the restart has lost the result of instance " + decided);
            }
            millis[i] = (System.nanoTime() - began) / 1e6;
            while (!members.get(0).status().toCompletableFuture().join().isReady()) {
                LockSupport.parkNanos(1_000_000);
            }
        }
        Arrays.sort(millis);
        return millis[RESTARTS / 2];
    }
}
