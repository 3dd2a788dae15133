package dev.earshot.cli.shard;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.report.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;

/**
 * One shard of a series: a range of consecutive runs. It stops at its first failing run and keeps only that run's
 * number. The merge ignores the runs after the first failing one of all.
 */
public final class ShardedSeries {
    private static final String RUNS = "runs";
    private static final String FAILING = "failing";

    /** The first run of all that failed, and the file that says so. */
    public record Failure(int run, String file) {}

    /** Takes the figures of consecutive runs. */
    @FunctionalInterface
    public interface Sum {
        /** @param figures what is left of their record */
        void add(int first, int runs, ShardRecord figures);
    }

    private final int first;
    private final int end;
    private int next;
    private boolean failing;

    private ShardedSeries(int size, Shard shard) {
        this.first = shard.first(size);
        this.end = shard.end(size);
        this.next = first;
    }

    /** Makes what is missing of a shard, and writes it under the folder. */
    public static Answer run(Console console, StudyIdentity study, Shard shard, Path folder, RunSeries series) {
        try (ShardWriter attempt = new ShardWriter(console, study, shard, folder)) {
            try {
                return new ShardedSeries(series.size(), shard).run(console, attempt, series);
            } catch (CancellationException e) {
                throw new CancellationException(attempt.unfinished());
            }
        }
    }

    private Answer run(Console console, ShardWriter attempt, RunSeries series) {
        attempt.resume(this::pass);
        boolean recorded = failing;
        try (ProgressBar progress = new ProgressBar(console, "runs", end - first)) {
            while (next < end && !failing) {
                RunSeries.Stretch stretch = series.make(next, end);
                if (stretch.runs() > 0) {
                    ShardRecord.Builder record =
                            new ShardRecord.Builder().text(RUNS).number(next).number(stretch.runs());
                    stretch.figures().forEach(record::text);
                    attempt.add(record.build());
                }
                next += stretch.runs();
                failing = stretch.beforeFailure();
                progress.done(next - first);
            }
        }
        Runnable finish = () -> {
            if (failing && !recorded) {
                attempt.add(List.of(FAILING, "" + next));
            }
            attempt.finish();
        };
        if (failing && !failsAgain(series, finish)) {
            throw unrepeatable("run " + next + " failed, and did not when it was repeated");
        }
        finish.run();
        return failing ? attempt.answer(next - first + 1, 1) : attempt.answer(next - first, 0);
    }

    /** A run that throws again completes the shard too: an earlier shard may refute a claim, and that comes first. */
    private boolean failsAgain(RunSeries series, Runnable finish) {
        try {
            return series.repeat(next);
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            finish.run();
            throw e;
        }
    }

    /** Checks that a record follows the last one, and moves past it; the number of its runs that did not fail. */
    private int pass(ShardRecord record) {
        if (failing || next == end || record.count() != next) {
            throw record.unexpected();
        } else if (record.kind().equals(FAILING)) {
            failing = true;
            return 0;
        }
        int runs = record.count();
        if (!record.kind().equals(RUNS) || runs < 1 || runs > end - next) {
            throw record.unexpected();
        }
        next += runs;
        return runs;
    }

    /**
     * Hands over the stored runs, up to the first that failed. No run is made.
     *
     * @param size how many runs the series has, if that is known without its algorithm
     */
    public static Optional<Failure> read(ShardSet shards, OptionalInt size, Sum sum) {
        ShardedSeries all = new ShardedSeries(size.orElse(Integer.MAX_VALUE), new Shard(0, 1));
        for (int index = 0; index < shards.count(); index++) {
            shards.records(index, record -> {
                int runs = all.pass(record);
                if (runs > 0) {
                    sum.add(all.next - runs, runs, record);
                }
            });
            if (all.failing) {
                return Optional.of(new Failure(all.next, shards.name(index)));
            } else if (all.next < new Shard(index, shards.count()).end(size.orElse(0))) {
                throw ShardFile.damaged(shards.name(index), "it lacks the runs from " + all.next + " on");
            }
        }
        return Optional.empty();
    }

    /** Adds the stored runs to the series that made them, which repeats those that its answer shows. */
    public static void merge(ShardSet shards, RunSeries series) {
        Optional<Failure> failure = read(shards, OptionalInt.of(series.size()), (first, runs, figures) -> {
            if (!series.add(first, runs, figures)) {
                throw unrepeatable("run " + first + " has different figures here than in '" + figures.file() + "'");
            }
        });
        failure.filter(it -> !series.repeat(it.run())).ifPresent(it -> {
            throw unrepeatable("run " + it.run() + " failed in '" + it.file() + "', and does not here");
        });
    }

    private static InputException unrepeatable(String what) {
        return new InputException(what + ", so the algorithm is not deterministic; run the study without --shard");
    }
}
