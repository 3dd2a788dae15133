package dev.earshot.cli.shard;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.report.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/**
 * One shard of a series: a range of consecutive runs. It stops at its first failing run and keeps only that run's
 * number. The merge repeats the first failing run of all, and ignores those after it.
 */
public final class ShardedSeries {
    private static final String RUNS = "runs";
    private static final String FAILING = "failing";

    /** Of another Earshot's shards, the stretches that begin before this run are repeated. */
    private static final int CHECKED = 256;

    private final RunSeries series;
    private final int first;
    private final int end;
    private int next;
    private boolean failing;

    private ShardedSeries(RunSeries series, Shard shard) {
        this.series = series;
        this.first = shard.first(series.size());
        this.end = shard.end(series.size());
        this.next = first;
    }

    /** Makes what is missing of a shard, and writes it under the folder. */
    public static Answer run(Console console, StudyIdentity study, Shard shard, Path folder, RunSeries series) {
        try (ShardWriter attempt = new ShardWriter(console, study, shard, folder)) {
            try {
                return new ShardedSeries(series, shard).run(console, attempt);
            } catch (CancellationException e) {
                throw new CancellationException(attempt.unfinished());
            }
        }
    }

    private Answer run(Console console, ShardWriter attempt) {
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
        if (failing && !failsAgain(finish)) {
            throw unrepeatable("run " + next + " failed, and did not when it was repeated");
        }
        finish.run();
        return failing ? attempt.answer(next - first + 1, 1) : attempt.answer(next - first, 0);
    }

    /** A run that throws again completes the shard too: an earlier shard may refute a claim, and that comes first. */
    private boolean failsAgain(Runnable finish) {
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
     * Adds the runs of all shards to the sum of the series, up to the first that fails.
     *
     * @param here the study of the series
     * @throws InputException if the shards are not of that study
     */
    public static void merge(Console console, ShardSet shards, StudyIdentity here, RunSeries series) {
        ShardProvenance provenance = shards.compare(console, here, name -> true);
        int checked = switch (provenance) {
            case THIS_EARSHOT -> 0;
            case OTHER_EARSHOT -> CHECKED;
            case OTHER_CLASSES -> series.size();
        };
        Function<String, InputException> differs =
                provenance == ShardProvenance.THIS_EARSHOT ? ShardedSeries::unrepeatable : shards::changed;
        for (int index = 0; index < shards.count(); index++) {
            ShardedSeries shard = new ShardedSeries(series, new Shard(index, shards.count()));
            String name = shards.name(index);
            shards.records(index, record -> {
                int runs = shard.pass(record);
                int from = shard.next - runs;
                if (runs > 0 && from < checked && !shard.makes(from, runs, record)) {
                    throw differs.apply(
                            (runs == 1 ? "run " + from + " has" : "runs " + from + " to " + (shard.next - 1) + " have")
                                    + " different figures here than in '" + name + "'");
                } else if (runs > 0 && !series.add(from, runs, record)) {
                    throw differs.apply("run " + from + " has different figures here than in '" + name + "'");
                }
            });
            if (shard.failing) {
                if (!series.repeat(shard.next)) {
                    throw differs.apply("run " + shard.next + " failed in '" + name + "', and does not here");
                }
                return;
            } else if (shard.next < shard.end) {
                throw ShardFile.damaged(name, "it lacks the runs from " + shard.next + " on");
            }
        }
    }

    /** Whether the stretch that is made here has the figures that are left to read in the record. */
    private boolean makes(int from, int runs, ShardRecord record) {
        RunSeries.Stretch stretch = series.make(from, end);
        return stretch.runs() == runs
                && series.figuresIn(record.version(), stretch).equals(record.unread());
    }

    private static InputException unrepeatable(String what) {
        return new InputException(what + ", so the protocol is not deterministic; run the study without --shard");
    }
}
