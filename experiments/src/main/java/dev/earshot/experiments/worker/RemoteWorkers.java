package dev.earshot.experiments.worker;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.sampling.Sample;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The {@linkplain Worker workers} of a sweep. Each pulls a run when it has room. The runs of one that dies or falls
 * silent go back to the queue, and one that comes later joins in. A run that throws or breaks a claim on a worker is
 * repeated locally, and reported as on one machine.
 *
 * <p>A {@link RefusedException} says that a worker does not fit, or that none has answered for a while.
 */
public final class RemoteWorkers implements ExperimentRunner.Simulator, AutoCloseable {
    /** The number of runs to request at a time, to keep all workers busy. */
    public static final int AT_ONCE = 256;

    /** The number of short runs in one job. */
    private static final int STRETCH = 256;

    private static final Duration NOBODY = Duration.ofSeconds(15);

    private record Wanted(Worker.Job job, CompletableFuture<byte[]> result) {}

    private final GroupConfig config;
    private final Optional<Tls> tls;
    private final String greeting;
    private final Consumer<String> notices;
    private final BlockingDeque<Wanted> queue = new LinkedBlockingDeque<>();
    private final Map<Setting, SettingText> texts = new ConcurrentHashMap<>();
    private final ExecutorService lines = Executors.newCachedThreadPool(Daemons.named("earshot-workers"));
    private volatile long lastHeard = System.nanoTime();
    private volatile RefusedException misfit;

    /**
     * The workers at the addresses of the group, with what {@link GroupConfig#tls} gives for a client. Notices say who
     * is missing.
     */
    public RemoteWorkers(GroupConfig config, Optional<Tls> tls, Consumer<String> notices) {
        this.notices = notices;
        this.config = config;
        this.tls = tls;
        this.greeting = Worker.greeting(config);
        IntStream.range(0, config.n()).forEach(worker -> lines.submit(() -> line(worker, 1)));
    }

    /**
     * One connection, made again whenever it is lost. A worker gets two for each thread, so that it does not wait for
     * the network.
     */
    private Void line(int worker, int number) throws InterruptedException {
        boolean last = true;
        int failures = 0;
        while (!lines.isShutdown()) {
            try (Connection connection = Connection.to(worker, config.members().get(worker), tls, greeting)) {
                if (hear(connection) instanceof Worker.Alive alive
                        && last
                        && number < Math.min(2 * alive.threads(), AT_ONCE / 2)) {
                    last = false;
                    lines.submit(() -> line(worker, number + 1));
                }
                failures = 0;
                while (true) {
                    pull(worker, connection);
                }
            } catch (IOException | MalformedException e) {
                // a worker hangs up on a line that is idle, so one failure says nothing
                if (++failures == 2 && number == 1) {
                    notices.accept("the worker p" + worker + " does not answer; the others make its runs");
                }
                Thread.sleep(250);
            } catch (RefusedException e) {
                misfit = e;
                break;
            }
        }
        return null;
    }

    private void pull(int worker, Connection connection) throws IOException, InterruptedException {
        Wanted wanted = queue.take();
        try {
            connection.send(out -> Worker.JOBS.write(wanted.job(), out));
            connection.flush();
            while (!wanted.result().isDone()) {
                Worker.Word word = hear(connection);
                if (word instanceof Worker.Unfit unfit) {
                    throw new RefusedException("the worker p" + worker + " cannot make the runs: " + unfit.why()
                            + "; start it with the same --classpath and files");
                }
                if (word instanceof Worker.Done) {
                    wanted.result().complete(connection.read().readBytes());
                }
            }
        } finally {
            if (!wanted.result().isDone()) {
                queue.addFirst(wanted);
            }
        }
    }

    private Worker.Word hear(Connection connection) throws IOException {
        Worker.Word word = Worker.WORDS.read(connection.read());
        lastHeard = System.nanoTime();
        return word;
    }

    /** These threads only wait. */
    @Override
    public int threadsFor(List<Setting> settings, int wanted) {
        return wanted;
    }

    @Override
    public Measurements run(Setting setting, long seed) throws InterruptedException {
        return result(ask(setting, new Work.Measuring(seed)), Work.Measuring.RESULTS)
                .map(Work.Measuring.Result::measurements)
                .orElseGet(() -> ExperimentRunner.simulated(setting, seed));
    }

    /**
     * Simulates single instances with this many seeds in a row. It stops before a stretch of seeds that has a failing
     * run.
     *
     * @param each takes them in order, and says whether to go on
     */
    public void simulate(
            Setting setting, List<Object> inputs, long seed, int runs, Predicate<SingleInstance.Brief> each)
            throws InterruptedException {
        List<String> written = inputs.stream()
                .map(Codec.ofInputs(setting.protocol(), Integer.class)::bytes)
                .map(Base64.getEncoder()::encodeToString)
                .toList();
        inOrder(
                setting,
                runs,
                (first, count) -> new Work.Simulating(written, seed + first, count),
                Work.Simulating.RESULTS,
                (work, result) ->
                        result.isPresent() && result.get().runs().stream().allMatch(each));
    }

    /**
     * The result of the sampler for this many runs, with the setting's algorithm and n.
     *
     * @param progress told how many are done, and says whether to go on
     */
    public Sample sample(Setting setting, SamplerText sampler, int runs, IntPredicate progress)
            throws InterruptedException {
        AtomicReference<Sample> sum = new AtomicReference<>();
        inOrder(
                setting,
                runs,
                (first, count) -> new Work.Sampling(sampler, first, count),
                Work.Sampling.RESULTS,
                (work, result) -> {
                    Sample part = result.map(Work.Sampling.Result::sample)
                            .orElseGet(() -> ((Work.Sampling) work).sample(setting));
                    sum.set(sum.get() == null ? part : sum.get().then(part));
                    return part.failure().isEmpty() && progress.test(sum.get().runs());
                });
        return sum.get();
    }

    private <R> void inOrder(
            Setting setting,
            int runs,
            BiFunction<Integer, Integer, Work> stretch,
            Codec<R> results,
            BiPredicate<Work, Optional<R>> goOn)
            throws InterruptedException {
        Deque<Wanted> asked = new ArrayDeque<>();
        for (int first = 0; first < runs || !asked.isEmpty(); ) {
            while (first < runs && asked.size() < AT_ONCE) {
                int count = Math.min(STRETCH, runs - first);
                asked.add(ask(setting, stretch.apply(first, count)));
                first += count;
            }
            Wanted next = asked.remove();
            if (!goOn.test(next.job().work(), result(next, results))) {
                queue.removeAll(asked);
                return;
            }
        }
    }

    private Wanted ask(Setting setting, Work work) {
        Wanted wanted = new Wanted(
                new Worker.Job(texts.computeIfAbsent(setting, SettingText::of), work), new CompletableFuture<>());
        queue.add(wanted);
        return wanted;
    }

    private <R> Optional<R> result(Wanted wanted, Codec<R> codec) throws InterruptedException {
        long asked = System.nanoTime();
        while (misfit == null) {
            try {
                byte[] bytes = wanted.result().get(100, TimeUnit.MILLISECONDS);
                return bytes.length == 0 ? Optional.empty() : Optional.of(codec.read(new ByteReader(bytes)));
            } catch (TimeoutException | ExecutionException e) {
                if (System.nanoTime() - Math.max(asked, lastHeard) > NOBODY.toNanos()) {
                    throw new RefusedException("no worker of '" + config.name() + "' has answered for "
                            + NOBODY.toSeconds() + " s; start one with earshot worker");
                }
            }
        }
        throw misfit;
    }

    @Override
    public void close() {
        lines.shutdownNow();
    }
}
