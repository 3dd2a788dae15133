package dev.earshot.runtime.experiment.run;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.experiment.BadExperimentException;
import dev.earshot.runtime.experiment.Models;
import dev.earshot.runtime.experiment.Setting;
import dev.earshot.runtime.experiment.SettingText;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.ClientPort;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Makes simulated runs for sweeps on other machines. It listens where a member of the group would listen for clients. */
public final class Worker implements AutoCloseable {
    /** A run that is to be made. */
    record Job(SettingText setting, long seed) {}

    /** What a worker says. */
    sealed interface Word {}

    /** It is there, and makes so many runs at a time. */
    record Alive(int threads) implements Word {}

    /** The value of every metric; none if the run threw. */
    record Measured(List<Double> values) implements Word {}

    /** It has not the classes or files of the experiment. */
    record Unfit(String why) implements Word {}

    static final Codec<Job> JOBS = Codec.of(Job.class);
    static final Codec<Word> WORDS = Codec.of(Word.class);

    private final Models models;
    private final int threads;
    private final ExecutorService pool;
    private final AtomicLong runs = new AtomicLong();
    private final ClientPort port;

    /**
     * Begins to listen.
     *
     * @param process in whose place, such as {@code p1}
     * @param tls what {@link GroupConfig#tls} gives for it
     * @throws RefusedException if it cannot
     */
    public Worker(GroupConfig config, String process, Optional<Tls> tls, Models models, int threads) {
        this.models = models;
        this.threads = threads;
        this.pool = Executors.newFixedThreadPool(threads, Daemons.named("earshot-worker"));
        this.port = new ClientPort(
                config.members().get(config.indexOf(process)), tls, config.holders(), greeting(config), this::serve);
    }

    static String greeting(GroupConfig config) {
        return "a worker of '" + config.name() + "' (Earshot "
                + CodeIdentity.ofEarshot(SimulatedRun.class).substring(0, 16) + ")";
    }

    private void serve(Connection sweep) throws IOException {
        say(sweep, new Alive(threads));
        SettingText last = null;
        Setting setting = null;
        while (true) {
            Job job = JOBS.read(sweep.read());
            try {
                setting = job.setting().equals(last) ? setting : job.setting().read(models);
                last = job.setting();
                say(sweep, run(sweep, setting, job.seed()));
            } catch (BadExperimentException e) {
                say(sweep, new Unfit(String.join("; ", e.problems())));
            }
        }
    }

    private Word run(Connection sweep, Setting setting, long seed) throws IOException {
        try {
            Future<Measurements> run = pool.submit(() -> Sweep.simulated(setting, seed));
            while (true) {
                try {
                    Measurements measured = run.get(1, TimeUnit.SECONDS);
                    runs.incrementAndGet();
                    return new Measured(
                            Stream.of(Metric.values()).map(measured::get).toList());
                } catch (TimeoutException e) {
                    say(sweep, new Alive(threads));
                }
            }
        } catch (ExecutionException e) {
            return new Measured(List.of());
        } catch (InterruptedException | RejectedExecutionException e) {
            throw new IOException("the worker stops", e);
        }
    }

    private static void say(Connection sweep, Word word) {
        sweep.send(out -> WORDS.write(word, out));
        sweep.flush();
    }

    /** How many runs it has made. */
    public long runs() {
        return runs.get();
    }

    /** Hangs up; sweeps give its runs to others. */
    @Override
    public void close() {
        port.close();
        pool.shutdown();
    }
}
