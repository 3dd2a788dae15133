package dev.earshot.runtime.experiment.run;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.experiment.Setting;
import dev.earshot.runtime.experiment.SettingText;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import java.io.IOException;
import java.time.Duration;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@linkplain Worker workers} of a sweep. Each pulls a run when it has room. The runs of one that dies or falls silent go back to the
 * queue, and one that comes later joins in.
 */
public final class RemoteWorkers implements Sweep.Simulator, AutoCloseable {
    /** So many runs should be asked for at a time, to keep all busy. */
    public static final int AT_ONCE = 256;

    private static final Duration NOBODY = Duration.ofSeconds(15);

    private record Wanted(Worker.Job job, CompletableFuture<List<Double>> values) {}

    private final GroupConfig config;
    private final Optional<Tls> tls;
    private final String greeting;
    private final BlockingDeque<Wanted> queue = new LinkedBlockingDeque<>();
    private final Map<Setting, SettingText> texts = new ConcurrentHashMap<>();
    private final ExecutorService lines = Executors.newCachedThreadPool(Daemons.named("earshot-workers"));
    private volatile long lastHeard = System.nanoTime();
    private volatile RefusedException misfit;

    /** Those at the addresses of the group, with what {@link GroupConfig#tls} gives for a client. */
    public RemoteWorkers(GroupConfig config, Optional<Tls> tls) {
        this.config = config;
        this.tls = tls;
        this.greeting = Worker.greeting(config);
        IntStream.range(0, config.n()).forEach(worker -> lines.submit(() -> line(worker, 1)));
    }

    /** One connection, made again whenever it is lost. A worker gets two for each thread, so that it does not wait for the network. */
    private Void line(int worker, int number) throws InterruptedException {
        boolean last = true;
        while (!lines.isShutdown()) {
            try (Connection connection = Connection.to(worker, config.members().get(worker), tls, greeting)) {
                if (hear(connection) instanceof Worker.Alive alive
                        && last
                        && number < Math.min(2 * alive.threads(), AT_ONCE / 2)) {
                    last = false;
                    lines.submit(() -> line(worker, number + 1));
                }
                while (true) {
                    pull(worker, connection);
                }
            } catch (IOException | MalformedException e) {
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
            while (!wanted.values().isDone()) {
                Worker.Word word = hear(connection);
                if (word instanceof Worker.Unfit unfit) {
                    throw new RefusedException("the worker p" + worker + " cannot make the runs: " + unfit.why()
                            + "; start it with the same --classpath and files");
                }
                if (word instanceof Worker.Measured measured) {
                    wanted.values().complete(measured.values());
                }
            }
        } finally {
            if (!wanted.values().isDone()) {
                queue.addFirst(wanted);
            }
        }
    }

    private Worker.Word hear(Connection connection) throws IOException {
        Worker.Word word = Worker.WORDS.read(connection.read());
        lastHeard = System.nanoTime();
        return word;
    }

    /** @throws RefusedException if a worker does not fit, or none has answered for a while */
    @Override
    public Measurements run(Setting setting, long seed) throws InterruptedException {
        Wanted wanted = new Wanted(
                new Worker.Job(texts.computeIfAbsent(setting, SettingText::of), seed), new CompletableFuture<>());
        long asked = System.nanoTime();
        queue.add(wanted);
        while (misfit == null) {
            try {
                List<Double> values = wanted.values().get(100, TimeUnit.MILLISECONDS);
                if (values.isEmpty()) {
                    // it throws here too, and is reported as on one machine
                    return Sweep.simulated(setting, seed);
                }
                Measurements measured = new Measurements();
                Stream.of(Metric.values()).forEach(metric -> measured.set(metric, values.get(metric.ordinal())));
                return measured;
            } catch (TimeoutException | ExecutionException e) {
                if (System.nanoTime() - Math.max(asked, lastHeard) > NOBODY.toNanos()) {
                    throw new RefusedException(
                            "no worker of '" + config.name() + "' has answered for " + NOBODY.toSeconds()
                                    + " s; start one with earshot worker, and the same command goes on where this one was");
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
