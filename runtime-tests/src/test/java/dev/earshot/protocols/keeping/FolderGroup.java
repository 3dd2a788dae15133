package dev.earshot.protocols.keeping;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.RoundProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Members in one JVM, with journals in real folders. Their frames go through memory. */
final class FolderGroup<I, O> implements AutoCloseable {
    private static final int BATCH = 1000;

    final Set<Integer> cutOff = ConcurrentHashMap.newKeySet();
    /** Who starts with {@code firstStart}: all, until they have been ready once. */
    final Set<Integer> founders = new HashSet<>();

    final List<String> notices = new CopyOnWriteArrayList<>();

    private final Path folder;
    private final int n;
    private final Supplier<? extends RoundProcess<I, O>> algorithm;
    private final Class<?> values;
    private final Map<Integer, Member<I, O>> members = new TreeMap<>();
    private final Map<Integer, Consumer<byte[]>> ears = new ConcurrentHashMap<>();
    private GroupConfig config;

    FolderGroup(Path folder, int n, Supplier<? extends RoundProcess<I, O>> algorithm, Class<?> values)
            throws IOException {
        this.folder = folder;
        this.n = n;
        this.algorithm = algorithm;
        this.values = values;
        IntStream.range(0, n).forEach(founders::add);
        configure("");
    }

    /** Members that start from now on have these further lines in their file. */
    void configure(String lines) throws IOException {
        config = GroupConfig.read(Loopback.write(folder, n, lines));
    }

    Member<I, O> get(int p) {
        return members.get(p);
    }

    Path folder(int p) {
        return folder.resolve("journal/p" + p);
    }

    void start(int... processes) {
        for (int p : processes) {
            var builder = Member.of(algorithm).values(values).notices(notices::add);
            members.put(
                    p,
                    builder.carrier(carrier(p)).firstStart(founders.contains(p)).join(config, "p" + p));
        }
    }

    private Carrier carrier(int p) {
        return new Carrier() {
            @Override
            public void open(Consumer<byte[]> arrived, Consumer<RuntimeException> failed) {
                ears.put(p, arrived);
            }

            @Override
            public void send(int to, byte[] frame) {
                if (!cutOff.contains(p) && !cutOff.contains(to)) {
                    ears.getOrDefault(to, lost -> {}).accept(frame);
                }
            }

            @Override
            public void close() {
                ears.remove(p);
            }
        };
    }

    FolderGroup<I, O> startAll() {
        start(IntStream.range(0, n).toArray());
        awaitReady();
        return this;
    }

    void stop(int... processes) {
        IntStream.of(processes).forEach(p -> members.remove(p).close());
    }

    static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(5_000_000);
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("the condition did not come to hold");
            }
        }
    }

    void awaitReady() {
        await(() -> members.values().stream()
                .allMatch(it -> it.status().toCompletableFuture().join().isReady()));
        founders.clear();
    }

    /** The first notice of the process that has this text. */
    String awaitNotice(int p, String text) {
        Supplier<Stream<String>> found =
                () -> notices.stream().filter(it -> it.startsWith("p" + p + " ") && it.contains(text));
        await(() -> found.get().findAny().isPresent());
        return found.get().findFirst().orElseThrow();
    }

    boolean isAdmitted(int p) {
        return get(p).status().toCompletableFuture().join().admitted();
    }

    /** All that run propose. Returns their results. */
    List<O> decide(long instance, I input) {
        return members.values().stream().map(it -> it.propose(instance, input)).toList().stream()
                .map(it -> it.toCompletableFuture().join())
                .toList();
    }

    void decide(long first, long last, LongFunction<I> inputs) {
        for (long from = first; from <= last; from += BATCH) {
            LongStream.rangeClosed(from, Math.min(last, from + BATCH - 1))
                    .boxed()
                    .flatMap(i -> members.values().stream().map(it -> it.propose(i, inputs.apply(i))))
                    .toList()
                    .forEach(it -> it.toCompletableFuture().join());
        }
    }

    static void delete(Path member) throws IOException {
        try (Stream<Path> files = Files.walk(member)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    static void copy(Path member, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(member)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    void stopAll() {
        members.values().forEach(Member::close);
        members.clear();
    }

    @Override
    public void close() {
        stopAll();
    }
}
