package dev.earshot.specs.heavy;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the parts that have not passed at a revision, and sums up. */
final class Run {
    private enum State {
        PASSED,
        CARRIED,
        FAILED,
        SKIPPED,
        PENDING
    }

    private static final int SHOWN_LINES = 200;

    final Results results;
    private final Path folder;
    private final String revision;
    private final Options options;
    private final PrintStream out;
    private volatile boolean stopped;

    Run(Path folder, String revision, Options options, PrintStream out) throws IOException {
        this.folder = folder;
        this.revision = revision;
        this.options = options;
        this.out = out;
        results = new Results(folder.resolve("results.tsv"));
    }

    private State state(HeavyPart part) {
        return results.of(part)
                .map(entry -> switch (entry.result()) {
                    case FAILED -> State.FAILED;
                    case SKIPPED -> State.SKIPPED;
                    case PASSED ->
                        entry.revision().equals(revision)
                                ? State.PASSED
                                : options.carryOver ? State.CARRIED : State.PENDING;
                })
                .orElse(State.PENDING);
    }

    private boolean isDue(HeavyPart part) {
        return state(part) != State.PASSED && state(part) != State.CARRIED;
    }

    private Path log(HeavyPart part) {
        return folder.resolve(part.name() + ".log");
    }

    void execute(List<HeavyPart> parts, Worker.Jvm jvm) throws InterruptedException, ExecutionException {
        Queue<HeavyPart> due =
                new ConcurrentLinkedQueue<>(parts.stream().filter(this::isDue).toList());
        out.println(due.size() + " of " + parts.size() + " parts to run at " + revision);
        Callable<Void> work = () -> {
            try (Worker worker = new Worker(jvm)) {
                for (HeavyPart part = due.poll(); part != null && !stopped; part = due.poll()) {
                    executePart(part, worker);
                }
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(options.workers);
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(options.workers, work))) {
                done.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Parts that are under way get no result, and no other part starts. */
    void stop() {
        stopped = true;
    }

    private void executePart(HeavyPart part, Worker worker) throws IOException {
        Files.createDirectories(log(part).getParent());
        long start = System.nanoTime();
        Result result = worker.run(part, log(part), options.limit);
        long seconds = Math.round((System.nanoTime() - start) / 1e9);
        if (stopped) {
            return;
        }
        results.add(part, new Results.Entry(result, seconds, revision));
        out.printf("%-7s %4d s  %s%n", result, seconds, part.name());
        if (result == Result.FAILED) {
            List<String> lines = Files.readAllLines(log(part)).stream()
                    .filter(line -> !line.matches("\\s+at (org\\.junit|java\\.base).*"))
                    .toList();
            out.print(String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()))
                    .indent(4));
        }
    }

    /** Prints the summary, and returns the exit code. */
    int summarise(List<HeavyPart> parts) {
        Map<State, Integer> counts = new EnumMap<>(State.class);
        Map<String, Integer> carried = new TreeMap<>();
        Map<String, Integer> pending = new TreeMap<>();
        long seconds = 0;
        for (HeavyPart part : parts) {
            State state = state(part);
            counts.merge(state, 1, Integer::sum);
            if (state == State.PENDING) {
                pending.merge(part.module(), 1, Integer::sum);
                continue;
            }
            Results.Entry entry = results.of(part).orElseThrow();
            seconds += entry.seconds();
            if (state == State.CARRIED) {
                carried.merge(entry.revision(), 1, Integer::sum);
            } else if (state != State.PASSED) {
                out.println(state + " at " + entry.revision() + ": " + log(part));
            }
        }
        pending.forEach((module, count) -> out.println("pending in " + module + ": " + count));
        carried.forEach((other, count) ->
                out.println("carried over from " + other + ", not run at " + revision + ": " + count));
        out.print("RESULT revision=" + revision);
        for (State state : State.values()) {
            out.print(" " + state.name().toLowerCase(Locale.ROOT) + "=" + counts.getOrDefault(state, 0));
        }
        out.println(" seconds=" + seconds);
        return counts.containsKey(State.FAILED) ? 1 : parts.stream().anyMatch(this::isDue) ? 2 : 0;
    }
}
