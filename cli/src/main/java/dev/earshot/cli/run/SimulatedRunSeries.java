package dev.earshot.cli.run;

import dev.earshot.cli.shard.RunSeries;
import dev.earshot.cli.shard.ShardRecord;
import dev.earshot.cli.shard.StudyIdentity;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.outcome.ResultOriginsColumns;
import dev.earshot.experiments.run.RunQueue;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.run.SingleInstance.Brief;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Simulated runs with consecutive seeds, for shards. */
@NullMarked
final class SimulatedRunSeries<P extends RoundProcess<?, ?>> implements RunSeries, AutoCloseable {
    static final String CODE = CodeIdentity.ofEarshot(SingleInstance.class);
    private static final int STRETCH = 256;

    /** From this version of the format on, a record ends with the origins of its results. */
    private static final int WITH_ORIGINS = 3;

    /** From this version on, the origins count the overridden instances. */
    private static final int WITH_OVERRIDES = 4;

    /** From this version on, the origins say who was sidelined. Before it, nobody was. */
    private static final int WITH_SIDELINED = 5;

    /** A stretch ends early once its decided values have this many characters, since it is one line of a file. */
    private static final int MOST_CHARACTERS = 100_000;

    private final Setting setting;
    private final Simulated<P> sum;
    private final int size;
    private final int threads;
    private final BooleanSupplier interrupted;
    /** Null until a stretch is made. The stretches before one end follow each other without gaps. */
    private @Nullable RunQueue<Simulated.Made<P>> ahead;

    private int aheadEnd;

    /** The runs of the algorithm, inputs and seeds of the sum, to which they are added. */
    SimulatedRunSeries(Setting setting, Simulated<P> sum, int size, int threads, BooleanSupplier interrupted) {
        this.threads = threads;
        this.setting = setting;
        this.sum = sum;
        this.size = size;
        this.interrupted = interrupted;
    }

    /** The study that the command asks for. */
    static StudyIdentity study(CommandSpec command, Setting setting) {
        // the hash of the algorithm, and after it those of delay files and users' models
        List<String> hashes = List.of(SettingText.of(setting).origin().split(" "));
        return StudyIdentity.of(command, CODE)
                .withContent(setting.protocol().type().getName(), hashes.get(0))
                .withContent("delays and timeouts", String.join(" ", hashes.subList(1, hashes.size())));
    }

    @Override
    public int size() {
        return size;
    }

    private SingleInstance<P> run(int run) {
        SingleInstance<P> instance = sum.run(setting, run, interrupted);
        requireUninterrupted();
        return instance;
    }

    private void requireUninterrupted() {
        if (interrupted.getAsBoolean()) {
            throw new CancellationException("nothing is merged");
        }
    }

    @Override
    public Stretch make(int first, int end) {
        if (ahead == null || end != aheadEnd) {
            close();
            aheadEnd = end;
            ahead = sum.queue(setting, first, end, threads, interrupted);
        }
        // the answer shows the first run of all, so the merge repeats it, and it stands alone
        int most = first == 0 ? 1 : Math.min(STRETCH, end - first);
        List<Brief> runs = new ArrayList<>();
        long characters = 0;
        while (runs.size() < most && characters < MOST_CHARACTERS) {
            Optional<Brief> run = nextUnlessFailing(ahead);
            if (run.isEmpty()) {
                return new Stretch(runs.size(), figures(runs), true);
            }
            runs.add(run.get());
            characters += run.get().decided().orElse("").length();
        }
        return new Stretch(runs.size(), figures(runs), false);
    }

    private Optional<Brief> nextUnlessFailing(RunQueue<Simulated.Made<P>> runs) {
        try {
            Simulated.Made<P> run = runs.next();
            requireUninterrupted();
            return run.isFailing() ? Optional.empty() : Optional.of(run.brief());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("nothing is merged");
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            // it is reported when this run is repeated
            return Optional.empty();
        }
    }

    private static List<String> figures(List<Brief> runs) {
        Looked looked = runs.stream().map(Brief::looked).reduce(Looked.NOTHING, Looked::plus);
        ShardRecord.Builder figures = new ShardRecord.Builder()
                .number(looked.runs())
                .number(looked.cuts())
                .number(looked.unseen())
                .counts(looked.held());
        runs.forEach(run -> figures.optional(run.decided())
                .number(run.last())
                .number(run.rounds())
                .number(run.messages())
                .number(run.brokeAssumption() ? 1 : 0));
        ResultOrigins origins = runs.stream().map(Brief::origins).reduce(ResultOrigins.NONE, ResultOrigins::plus);
        ResultOriginsColumns.texts(origins).forEach(figures::text);
        return figures.build();
    }

    private static List<String> originColumns(int version) {
        if (version < WITH_ORIGINS) {
            return List.of();
        }
        if (version < WITH_OVERRIDES) {
            return ResultOriginsColumns.WITHOUT_OVERRIDES;
        }
        return version < WITH_SIDELINED ? ResultOriginsColumns.WITHOUT_SIDELINED : ResultOriginsColumns.NAMES;
    }

    /** The origins of a run that adds nothing to the counts that this version has. */
    private static ResultOrigins emptyOrigins(int version) {
        if (version < WITH_ORIGINS) {
            return ResultOrigins.UNCOUNTED_RUN;
        }
        return version < WITH_OVERRIDES ? ResultOrigins.NONE.withoutOverrides() : ResultOrigins.NONE;
    }

    /** The runs of a record. */
    static List<Brief> stored(int runs, ShardRecord figures) {
        Looked looked = new Looked(figures.number(), figures.number(), figures.number(), figures.counts());
        List<Brief> stored = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            // what was looked at is known of the whole stretch, and only its sum matters
            stored.add(new Brief(
                    figures.optional(),
                    figures.number(),
                    figures.count(),
                    figures.number(),
                    i == 0 ? looked : Looked.NOTHING,
                    figures.count() == 1,
                    emptyOrigins(figures.version())));
        }
        if (figures.version() >= WITH_ORIGINS) {
            // so are the origins
            stored.set(0, stored.get(0).with(origins(figures)));
        }
        return stored;
    }

    @Override
    public boolean add(int first, int runs, ShardRecord figures) {
        List<Brief> stored = stored(runs, figures);
        for (int i = 0; i < runs; i++) {
            if (first + i > 0) {
                sum.add(stored.get(i));
            } else if (repeat(0) || !sum.first().brief().repeats(stored.get(0))) {
                return false;
            }
        }
        return true;
    }

    private static ResultOrigins origins(ShardRecord figures) {
        try {
            return ResultOriginsColumns.parse(originColumns(figures.version()).stream()
                    .map(column -> figures.text())
                    .toList());
        } catch (NumberFormatException e) {
            throw figures.unexpected();
        }
    }

    @Override
    public boolean repeat(int run) {
        SingleInstance<P> instance = run(run);
        sum.add(instance);
        return instance.isFailing();
    }

    @Override
    public void close() {
        if (ahead != null) {
            ahead.close();
        }
    }
}
