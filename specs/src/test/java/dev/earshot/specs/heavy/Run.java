package dev.earshot.specs.heavy;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the stale parts, records their passes, and sums up. */
final class Run {
    private static final int SHOWN_LINES = 200;
    private static final int NAMED_PARTS = 20;

    private final Checkout checkout;
    private final Passes passes;
    private final Path logs;
    private final Options options;
    private final PrintStream out;
    private final Map<HeavyPart, Result> results = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    Run(Checkout checkout, Passes passes, Path logs, Options options, PrintStream out) {
        this.checkout = checkout;
        this.passes = passes;
        this.logs = logs;
        this.options = options;
        this.out = out;
    }

    /** Those of the parts that this run is to execute. */
    List<HeavyPart> due(List<HeavyPart> parts) {
        return parts.stream()
                .filter(part -> options.again || !passes.holdsFor(part))
                .toList();
    }

    private Path log(HeavyPart part) {
        return logs.resolve(part.name() + ".log");
    }

    void execute(List<HeavyPart> parts, Worker.Jvm jvm) throws InterruptedException, ExecutionException {
        Queue<HeavyPart> due = new ConcurrentLinkedQueue<>(parts);
        out.println("parts to run: " + parts.size() + ", which last took " + seconds(parts) + " s");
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
        results.put(part, result);
        out.printf("%-7s %4d s  %s%n", result, seconds, part.name());
        if (result == Result.PASSED) {
            // the part ran on a copy, but a build may have changed its classes
            List<String> changed = checkout.changed(part.inputs());
            if (changed.isEmpty()) {
                passes.add(part, seconds);
            } else {
                out.println("    not recorded, since " + changed.get(0) + " has changed during the run");
            }
        } else if (result == Result.FAILED) {
            passes.revoke(part);
            List<String> lines = Files.readAllLines(log(part)).stream()
                    .filter(line -> !line.matches("\\s+at (org\\.junit|java\\.base).*"))
                    .toList();
            out.print(String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()))
                    .indent(4));
        }
    }

    void summarise(List<HeavyPart> parts) {
        results.forEach((part, result) -> {
            if (result != Result.PASSED) {
                out.println(result + ": " + log(part));
            }
        });
        List<HeavyPart> stale =
                parts.stream().filter(part -> !passes.holdsFor(part)).toList();
        if (stale.size() <= NAMED_PARTS) {
            stale.forEach(part -> out.println("STALE: " + part.name()));
        }
        stale.stream()
                .collect(groupingBy(HeavyPart::module, TreeMap::new, toList()))
                .forEach((module, its) ->
                        out.println("stale in " + module + ": " + its.size() + ", about " + seconds(its) + " s"));
        out.println("RESULT passed=" + (parts.size() - stale.size()) + " stale=" + stale.size()
                + " failed=" + Collections.frequency(results.values(), Result.FAILED)
                + " skipped=" + Collections.frequency(results.values(), Result.SKIPPED));
    }

    int exitCode(List<HeavyPart> due) {
        if (results.containsValue(Result.FAILED)) {
            return 1;
        }
        return !results.containsValue(Result.SKIPPED) && due.stream().allMatch(passes::holdsFor) ? 0 : 2;
    }

    private long seconds(List<HeavyPart> parts) {
        return parts.stream().mapToLong(passes::seconds).sum();
    }
}
