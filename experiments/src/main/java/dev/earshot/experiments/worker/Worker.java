package dev.earshot.experiments.worker;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.ClientPort;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes simulated and sampled runs for commands on other machines. It listens where a member of the group would listen
 * for clients.
 */
public final class Worker implements AutoCloseable {
    /** What is to be done. */
    record Job(SettingText setting, Work work) {}

    /** What a worker says. */
    sealed interface Word {}

    /** It is there, and makes this many runs at a time. */
    record Alive(int threads) implements Word {}

    /** The bytes of a result follow; none if the work threw. */
    record Done() implements Word {}

    /** It lacks the classes or files of the experiment. */
    record Unfit(String why) implements Word {}

    static final Codec<Job> JOBS = Codec.of(Job.class);
    static final Codec<Word> WORDS = Codec.of(Word.class);

    /** The maximum size of a result in bytes; the requester computes a larger one itself. */
    private static final int LARGEST = 1 << 20;

    private final Models models;
    private final int threads;
    private final ExecutorService pool;
    private final AtomicLong jobs = new AtomicLong();
    private final ClientPort port;

    /**
     * Begins to listen.
     *
     * @param process in whose place, such as {@code p1}
     * @param tls what {@link GroupConfig#tls} gives for it
     * @throws dev.earshot.runtime.core.RefusedException if it cannot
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
                + CodeIdentity.ofEarshot(Work.class).substring(0, 16) + ")";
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
                byte[] result = run(sweep, setting, job.work());
                jobs.incrementAndGet();
                sweep.send(out -> {
                    WORDS.write(new Done(), out);
                    out.writeBytes(result.length > LARGEST ? new byte[0] : result);
                });
                sweep.flush();
            } catch (BadExperimentException e) {
                say(sweep, new Unfit(String.join("; ", e.problems())));
            }
        }
    }

    private byte[] run(Connection sweep, Setting setting, Work work) throws IOException {
        try {
            Future<byte[]> run = pool.submit(() -> work.run(setting));
            while (true) {
                try {
                    return run.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException e) {
                    say(sweep, new Alive(threads));
                }
            }
        } catch (ExecutionException e) {
            return new byte[0];
        } catch (InterruptedException | RejectedExecutionException e) {
            throw new IOException("the worker stops", e);
        }
    }

    private static void say(Connection sweep, Word word) {
        sweep.send(out -> WORDS.write(word, out));
        sweep.flush();
    }

    /** How many jobs it has done: runs of experiments, or stretches of other runs. */
    public long jobs() {
        return jobs.get();
    }

    /** Hangs up; sweeps give its runs to others. */
    @Override
    public void close() {
        port.close();
        pool.shutdown();
    }
}
