package dev.earshot.experiments.processes;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A group in one setting with a JVM for each process: on loopback, with TLS and journals. A crash is {@code kill -9}. A
 * process that comes back is a new JVM, which recovers from the journal. Claims are checked afterwards, in what the
 * processes have recorded.
 */
public final class ProcessGroup implements AutoCloseable {
    private static final int MOST_PROCESSES = 32;
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    /** The time allowed for replaying an instance, plus a millisecond for each round of each process. */
    private static final Duration REPLAY = Duration.ofSeconds(5);
    /** The records of this many instances are in memory at a time. */
    private static final int AT_ONCE = 50_000;

    private record Proposed(List<Object> inputs, CompletableFuture<Decisions<Object>> decisions) {}

    /**
     * An instance whose record has been checked.
     *
     * @param decisions what the client was told, with the record; empty if it had no answer
     * @param broken the first claim that was false, or where the run differs from that in lock-step
     * @param record what the processes did; empty if its code does not terminate
     */
    public record Examined(
            Optional<Decisions<Object>> decisions,
            Optional<BrokenRun> broken,
            Looked looked,
            Optional<RunRecord> record) {}

    private final Setting setting;
    private final int n;
    private final DrawnFaults drawn;
    private final Children children;
    private final ScheduledExecutorService operator =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("earshot-operator"));
    private final List<Proposed> proposed = new ArrayList<>();
    private final Set<Integer> killed = ConcurrentHashMap.newKeySet();
    private final Patience patience = new Patience();
    private Client client;
    private long first = 1;
    private volatile boolean failed;
    private volatile IOException unstarted;

    private ProcessGroup(Setting setting, long seed) throws IOException {
        this.setting = setting;
        this.n = setting.parameters().n();
        this.drawn = setting.parameters().draw(seed);
        this.children = new Children(n);
    }

    /**
     * Returns when all processes have met.
     *
     * @param seed the seed of coins and random faults
     * @param mostInstances the most instances that may be undecided at one time
     * @param warmUp the inputs of instances that are run first, without faults and for three seconds at most; they are
     *     not checked
     * @throws RefusedException if the algorithm cannot be run like this, or a JVM does not start
     */
    public static ProcessGroup start(Setting setting, long seed, int mostInstances, List<List<Object>> warmUp)
            throws InterruptedException {
        int n = setting.parameters().n();
        ProcessContext.check(setting.protocol(), n, setting.parameters().policy());
        if (n > MOST_PROCESSES) {
            throw new RefusedException(n + " JVMs on one machine; there are at most " + MOST_PROCESSES
                    + ": run the group in one JVM, or simulate it");
        }
        try {
            ProcessGroup group = new ProcessGroup(setting, seed);
            try {
                group.launch(seed, mostInstances);
                group.warmUp(warmUp);
                return group;
            } catch (Throwable thrown) {
                group.close();
                throw thrown;
            }
        } catch (IOException e) {
            throw new RefusedException("the processes cannot be started: " + e.getMessage());
        }
    }

    private void launch(long seed, int mostInstances) throws IOException, InterruptedException {
        GroupConfig config = GroupConfig.read(
                Loopback.write(children.folder(), n, "tls {}\nmost-instances = " + Math.min(1 << 20, mostInstances)));
        config.makeTestCertificates();
        List<String> classPath = setting.models().classes() instanceof URLClassLoader own
                ? Stream.of(own.getURLs()).map(URL::toString).toList()
                : List.of();
        Files.write(
                children.folder().resolve("order"),
                Child.ORDERS.bytes(new Child.Order(
                        SettingText.of(setting),
                        classPath,
                        setting.models().directories().stream()
                                .map(Path::toString)
                                .toList(),
                        seed)));
        for (int p = 0; p < n; p++) {
            children.start(p);
        }
        client = Client.connect(
                config,
                setting.protocol(),
                new Client.Settings(Integer.class, PidSet.all(n), 0, Duration.ofMillis(Long.MAX_VALUE), false));
        await(() -> client.contacts().stream()
                .allMatch(contact -> contact.status().map(MemberStatus::isReady).orElse(false)));
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            requireChildren();
            if (System.nanoTime() - start > START.toNanos()) {
                throw new RefusedException("the processes have not met within " + START.toMinutes()
                        + " minutes; the machine may be too busy for " + n + " JVMs");
            }
            Thread.sleep(5);
        }
    }

    private void requireChildren() {
        if (children.isOver()) {
            throw new CancellationException("the processes were stopped before their records were read");
        }
        if (unstarted != null) {
            throw new RefusedException("a process cannot be started again: " + unstarted.getMessage());
        }
        children.failure().ifPresent(why -> {
            throw new RefusedException(why);
        });
    }

    private void warmUp(List<List<Object>> instances) {
        long end = System.nanoTime() + WARM_UP.toNanos();
        while (first <= instances.size() && System.nanoTime() < end) {
            List<Object> inputs = instances.get((int) first - 1);
            client.propose(first++, inputs)
                    .toCompletableFuture()
                    .completeOnTimeout(null, end - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .join();
        }
        if (setting.parameters().design().paired()) {
            // aligned faults go by the number of an instance, which must not depend on how far the warm-up came
            first = instances.size() + 1L;
        }
    }

    /** Starts the faults. Those of time 0 have happened when this returns. */
    public void begin() throws InterruptedException {
        children.tell(Child.BEGIN);
        await(() -> children.haveSeen(Child.BEGIN));
        List<Incident> incidents = drawn.incidents();
        for (int i = 0; i < incidents.size(); i++) {
            int index = i;
            if (incidents.get(i).at() == 0) {
                happen(incidents.get(i), index);
                await(() -> children.haveSeen(index));
            }
        }
        new IncidentTimer(drawn, operator, this::happen).start();
    }

    private void happen(Incident incident, int index) {
        if (incident instanceof Incident.Crash crash) {
            killed.add(crash.process());
            children.kill(crash.process());
        }
        children.tell(index);
        try {
            if (incident instanceof Incident.Restart restart) {
                children.start(restart.process());
            }
        } catch (IOException e) {
            unstarted = e;
        }
    }

    /** Starts an instance with the inputs of p0, p1, …, and calls back for each result on another thread. For one thread. */
    public CompletionStage<Decisions<Object>> proposeWatching(List<Object> inputs, Runnable onResult) {
        CompletableFuture<Decisions<Object>> decisions = client.proposeWatching(
                        first + proposed.size(), inputs, onResult)
                .toCompletableFuture();
        proposed.add(new Proposed(inputs, decisions));
        decisions.thenAccept(told -> {
            if (told.outcomes().stream().anyMatch(outcome -> outcome.failure().isPresent())) {
                failed = true;
            }
        });
        return decisions;
    }

    /**
     * Whether code failed to terminate when it was {@linkplain #examine examined}. That instance and all later ones are
     * undecided.
     */
    public boolean isStuck() {
        return patience.isLost();
    }

    /** The processes that were killed, and do not answer now. */
    public List<Pid> down() {
        return killed.stream()
                .filter(p -> client.contacts().get(p).status().isEmpty())
                .sorted()
                .map(Pid::of)
                .toList();
    }

    /** Whether the code of a process has thrown. */
    public boolean hasFailed() {
        return failed;
    }

    /**
     * Kills all processes, and then checks each instance that was proposed, in order.
     *
     * @throws IllegalStateException if the client was told a result that no process has recorded
     */
    public Traffic examine(Consumer<Examined> each) {
        operator.shutdownNow();
        client.close();
        requireChildren();
        children.killAll();
        Traffic traffic = Traffic.NONE;
        try {
            for (int from = 0; from < proposed.size(); from += AT_ONCE) {
                traffic = examine(
                        setting.protocol(),
                        first + from,
                        proposed.subList(from, Math.min(proposed.size(), from + AT_ONCE)),
                        each);
            }
        } catch (IOException e) {
            throw new RefusedException("the records of the processes cannot be read: " + e.getMessage());
        }
        return traffic;
    }

    private <P extends RoundProcess<?, ?>> Traffic examine(
            Protocol<P> protocol, long lowest, List<Proposed> some, Consumer<Examined> each) throws IOException {
        List<Recorder<P>> recorders =
                some.stream().map(it -> new Recorder<>(protocol, it.inputs())).toList();
        History<P> history = new History<>(protocol);
        Traffic traffic = Traffic.NONE;
        for (int p = 0; p < n; p++) {
            for (Path file : children.histories(p)) {
                traffic = traffic.plus(history.read(
                        file,
                        Pid.of(p),
                        first,
                        instance -> instance >= lowest && instance - lowest < some.size()
                                ? recorders.get((int) (instance - lowest))
                                : null));
            }
        }
        for (int i = 0; i < some.size(); i++) {
            RunRecord record = recorders.get(i).record();
            CutWatch<P> watch = new CutWatch<>(protocol, record.inputs(), broken -> {});
            Recorder<P> recorder = recorders.get(i);
            if (!patience.ends(() -> recorder.replay(watch), REPLAY.plusMillis((long) n * record.rounds()))) {
                each.accept(new Examined(Optional.empty(), Optional.empty(), Looked.NOTHING, Optional.empty()));
                continue;
            }
            Optional<Decisions<Object>> told = Optional.ofNullable(
                    some.get(i).decisions().exceptionally(cancelled -> null).join());
            Optional<Decisions<Object>> decisions =
                    recorded(lowest + i, told, recorder).filter(it -> isWhole(it, killed));
            each.accept(new Examined(decisions, watch.broken(), watch.looked(), Optional.of(record)));
        }
        return traffic;
    }

    /**
     * The client does not wait for a process that is silent; but only one that is killed in this run may lack a result.
     */
    static boolean isWhole(Decisions<Object> decisions, Set<Integer> killed) {
        List<Decisions.Outcome<Object>> outcomes = decisions.outcomes();
        return outcomes.stream().anyMatch(it -> it.failure().isPresent())
                || IntStream.range(0, outcomes.size())
                        .allMatch(p -> outcomes.get(p).value().isPresent() || killed.contains(p));
    }

    /** What was told, and the failures that were recorded: nobody is told of one that comes after a result. */
    static Optional<Decisions<Object>> recorded(long instance, Optional<Decisions<Object>> told, Recorder<?> recorder) {
        RunRecord record = recorder.record();
        List<Decisions.Outcome<Object>> outcomes = new ArrayList<>();
        for (Pid p : PidSet.all(record.n())) {
            Decisions.Outcome<Object> outcome = told.map(it -> it.of(p)).orElse(Decisions.Outcome.none());
            List<RunRecord.OfProcess> sources = outcome.learnedFrom().isPresent()
                    ? record.processes()
                    : List.of(record.processes().get(p.index()));
            if (outcome.value().isPresent()
                    && sources.stream()
                            .flatMap(line -> line.output().stream())
                            .allMatch(output -> Content.differ(
                                    output.value(), outcome.value().get()))) {
                throw new IllegalStateException(p + " reported a result that is not in the record: " + told.get());
            }
            outcomes.add(new Decisions.Outcome<>(
                    outcome.value(),
                    outcome.round(),
                    outcome.learnedFrom(),
                    recorder.failure(p).or(outcome::failure)));
        }
        return outcomes.stream().allMatch(Decisions.Outcome.none()::equals)
                ? Optional.empty()
                : Optional.of(Decisions.of(instance, outcomes, Optional.empty()).recordedBy(recorder));
    }

    /** Kills all processes, and removes their journals and certificates. */
    @Override
    public void close() {
        operator.shutdownNow();
        if (client != null) {
            client.close();
        }
        patience.close();
        children.close();
    }
}
