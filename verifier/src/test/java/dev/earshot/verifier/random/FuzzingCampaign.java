package dev.earshot.verifier.random;

import dev.earshot.verifier.bytecode.Compilers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Tries the protocols of many seeds. It goes on past failures, and collects them. */
final class FuzzingCampaign {
    /** So many sources are compiled at once. */
    private static final int BATCH = 50;

    /** A trial takes about a second; one that takes this long hangs. */
    private static final int HANG_SECONDS = Integer.getInteger("seeds.seconds", 180);

    /** @param faults what went wrong */
    record Failure(GeneratedProtocol subject, List<String> faults) {
        @Override
        public String toString() {
            return "seed " + subject.seed() + ", again with -Dseeds.first=" + subject.seed() + " -Dseeds.count=1\n"
                    + String.join("\n", faults) + "\n" + subject.source();
        }
    }

    private final EnginesUnderTest engines;
    private final Path folder;
    private final Map<String, Integer> tally = new TreeMap<>();

    final List<Failure> failures = new ArrayList<>();

    /** By seed, the refusals that its types do not explain. */
    final Map<Long, String> refusals = new TreeMap<>();

    /** @param folder for sources and classes */
    FuzzingCampaign(EnginesUnderTest engines, Path folder) {
        this.engines = engines;
        this.folder = folder;
    }

    FuzzingCampaign run(LongFunction<GeneratedProtocol> generator, long first, int count)
            throws IOException, InterruptedException {
        for (long from = first; from < first + count; from += BATCH) {
            List<GeneratedProtocol> subjects = LongStream.range(from, Math.min(from + BATCH, first + count))
                    .mapToObj(generator)
                    .toList();
            Path batch = Files.createTempDirectory(folder, "batch");
            List<Path> sources = new ArrayList<>();
            for (GeneratedProtocol subject : subjects) {
                sources.add(Files.writeString(batch.resolve(subject.name() + ".java"), subject.source()));
            }
            ClassLoader classes = Compilers.javac(sources, batch, "-encoding", "UTF-8");
            for (GeneratedProtocol subject : subjects) {
                run(subject, classes);
            }
        }
        return this;
    }

    private void run(GeneratedProtocol subject, ClassLoader classes) throws InterruptedException {
        Trial trial = new Trial(subject, engines);
        FutureTask<Trial> task = new FutureTask<>(() -> {
            trial.run(classes.loadClass(subject.name()));
            return trial;
        });
        Thread thread = new Thread(task, subject.name());
        thread.setDaemon(true);
        thread.start();
        List<String> faults;
        try {
            faults = task.get(HANG_SECONDS, TimeUnit.SECONDS).faults;
            trial.counted.forEach(what -> tally.merge(key(what), 1, Integer::sum));
            if (trial.counted.contains(Trial.Event.REFUSED)) {
                refusals.put(subject.seed(), trial.refusal);
            }
        } catch (ExecutionException e) {
            faults = List.of("internal error: " + stackTrace(e.getCause()));
        } catch (TimeoutException e) {
            e.setStackTrace(thread.getStackTrace());
            thread.interrupt();
            faults = List.of("it hangs: " + stackTrace(e));
        }
        if (!faults.isEmpty()) {
            failures.add(new Failure(subject, faults));
        }
    }

    private static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static String key(Object counted) {
        return counted instanceof Class<?> verdict ? verdict.getSimpleName() : counted.toString();
    }

    /** How often there was this event, or a verdict of this class. */
    int count(Object counted) {
        return tally.getOrDefault(key(counted), 0);
    }

    /** The tally. */
    @Override
    public String toString() {
        return tally.toString();
    }
}
