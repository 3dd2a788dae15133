package dev.earshot.cli.experiment;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.shard.ShardRecord;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.ShardWriter;
import dev.earshot.cli.shard.StudyIdentity;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.ShardedExperiment;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.text.UserPaths;
import dev.earshot.specs.Pid;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/** The runs of an experiment as the records of shard files. */
@NullMarked
final class ExperimentShards {
    private static final String RUN = "run";
    private static final String ROWS = "rows";
    private static final String METRICS = "metrics";
    private static final int ROWS_PER_RECORD = 10_000;
    private static final String KEY = "key ";
    private static final String FOLDER = "folder of the study file";
    private static final String UNNAMED_RULES = "rules by default";
    private static final String MACHINE = "machine ";

    /** A longer trace might not fit in a line of the file once it is escaped. */
    private static final int MAX_TRACE = 600_000;

    private final Experiment experiment;
    private final ShardedExperiment sharded;
    private final Map<String, String> machine;

    /** The settings for which this attempt has written a trace; only the first is ever shown. */
    private final Set<Integer> traced = new HashSet<>();

    /** The measurements in a record. */
    private final List<String> columns;
    /** The rows that were read for the next run. */
    private final List<String> rows = new ArrayList<>();

    private ExperimentShards(Experiment experiment, int shards, Map<String, String> machine, List<String> columns) {
        this.columns = columns;
        this.experiment = experiment;
        this.sharded = new ShardedExperiment(experiment, shards);
        this.machine = machine;
    }

    /** For making one of this many shards on this machine. */
    static ExperimentShards making(Experiment experiment, int shards) {
        return new ExperimentShards(experiment, shards, Origin.machine(), Measurements.COLUMNS);
    }

    /** For merging these. */
    static ExperimentShards merging(Experiment experiment, ShardSet shards) {
        Map<String, String> machine = new LinkedHashMap<>(Origin.machine());
        shards.study().under(MACHINE).forEach((name, values) -> machine.put(name, String.join(" ", values)));
        List<String> stored = shards.study().facts().getOrDefault(METRICS, List.of());
        if (!Measurements.canRead(stored)) {
            throw new InputException("the shards have other measurements than this Earshot knows; merge with Earshot "
                    + shards.study().earshot());
        }
        return new ExperimentShards(experiment, shards.count(), machine, stored);
    }

    /** The keys that the shards were given, so that the merge needs no experiment file. */
    static StudyText text(ShardSet shards) {
        String where = "in the shards";
        List<SettingLine> entries = shards.study().under(KEY).entrySet().stream()
                .map(key -> new SettingLine(
                        where,
                        key.getKey(),
                        key.getValue().stream()
                                .map(text -> new SettingLine.Value(where, text))
                                .toList()))
                .toList();
        String folder = String.join("", shards.study().facts().getOrDefault(FOLDER, List.of()));
        try {
            return new StudyText(entries, Path.of(folder));
        } catch (InvalidPathException e) {
            throw new InputException("the shards name the folder '" + folder + "', which is not a valid path here", e);
        }
    }

    /** Whether the study of the shards named its rules itself. */
    static boolean namesRules(ShardSet shards) {
        return !shards.study().facts().containsKey(UNNAMED_RULES);
    }

    /** Whether some runs are in real time. */
    boolean isReal() {
        return sharded.isReal();
    }

    /** Where real-time runs were measured; this machine if there are none. */
    Map<String, String> machine() {
        return machine;
    }

    /** The study of the experiment, which was read from this text in this working directory. */
    StudyIdentity study(CommandSpec command, StudyText text, boolean namesRules, Path directory) {
        StudyIdentity study =
                StudyIdentity.of(command, ShardedExperiment.code()).with(METRICS, columns);
        if (experiment.files().stream()
                .anyMatch(file -> !file.path().equals(UserPaths.resolve(directory, file.name())))) {
            study = study.with(FOLDER, List.of(text.folder().toString()));
        }
        if (!namesRules) {
            study = study.with(UNNAMED_RULES, List.of());
        }
        for (SettingLine entry : text.entries()) {
            boolean isRules = entry.key().equals(Key.RULES.word());
            study = study.with(
                    KEY + entry.key(),
                    entry.values().stream()
                            .map(value -> isRules ? RuleSet.pinned(value.text()) : value.text())
                            .toList());
        }
        for (Map.Entry<String, String> origin : experiment.origins().entrySet()) {
            study = study.withContent(origin.getKey(), origin.getValue());
        }
        if (sharded.isReal()) {
            for (Map.Entry<String, String> trait : machine.entrySet()) {
                study = study.with(MACHINE + trait.getKey(), List.of(trait.getValue()));
            }
        }
        return study;
    }

    /** Makes what is missing of a shard, and finishes its file; all its runs. */
    List<Run> run(ShardWriter attempt, int threads, ExperimentRunner.Progress progress) throws InterruptedException {
        int shard = attempt.shard().index();
        List<Run> earlier = new ArrayList<>();
        attempt.resume(record -> read(record, shard, earlier));
        List<Run> runs = sharded.run(shard, earlier, run -> write(run, attempt), threads, progress);
        attempt.finish();
        return runs;
    }

    /** Writes the runs of all shards to the folder; these runs. */
    List<Run> merge(ShardSet shards, Path folder) {
        List<Run> stored = new ArrayList<>();
        for (int index = 0; index < shards.count(); index++) {
            int shard = index;
            shards.records(shard, record -> read(record, shard, stored));
        }
        List<Run> runs = sharded.merge(stored);
        // under the hashes of the shards, so that other code does not continue the folder unchecked
        sharded.write(
                runs, folder, machine, shards.study().code(), shards.study().contents());
        return runs;
    }

    private void write(Run run, ShardWriter attempt) {
        List<String> all = run.measured().rows();
        for (int from = 0; from < all.size(); from += ROWS_PER_RECORD) {
            attempt.add(new ShardRecord.Builder()
                    .text(ROWS)
                    .number(from)
                    .texts(all.subList(from, Math.min(all.size(), from + ROWS_PER_RECORD)))
                    .build());
        }
        attempt.add(record(run));
    }

    private void read(ShardRecord record, int shard, List<Run> runs) {
        if (record.kind().equals(ROWS)) {
            if (record.count() == 0) {
                // an attempt may have died between some rows and their run
                rows.clear();
            }
            rows.addAll(record.texts());
        } else {
            Run run = run(record, shard);
            run.measured().rows(rows);
            rows.clear();
            runs.add(run);
        }
    }

    private List<String> record(Run run) {
        // a run in real time cannot be repeated, so its trace is kept
        Optional<String> trace = run.broken()
                .filter(broken -> traced.add(run.setting()))
                .map(broken ->
                        ItfWriter.write(experiment.settings().get(run.setting()).protocol(), broken.trace()))
                .filter(text -> text.length() <= MAX_TRACE);
        ShardRecord.Builder record = new ShardRecord.Builder()
                .text(RUN)
                .number(run.setting())
                .number(run.repetition())
                .number(run.seed());
        run.measured().texts().forEach(record::text);
        record.number(run.down().size());
        run.down().forEach(process -> record.number(process.index()));
        return record.optional(trace).build();
    }

    private Run run(ShardRecord record, int shard) {
        int setting = record.count();
        int repetition = record.count();
        if (!record.kind().equals(RUN)
                || setting >= experiment.settings().size()
                || sharded.shardOf(experiment.settings().get(setting), repetition) != shard) {
            throw record.unexpected();
        }
        long seed = record.number();
        Measurements measured = measurements(record);
        List<Pid> down = new ArrayList<>();
        for (int left = record.count(); left > 0; left--) {
            down.add(Pid.of(record.count()));
        }
        Optional<Protocol<?>> algorithm = experiment.settings().get(setting).algorithm();
        Optional<BrokenRun> broken =
                record.optional().flatMap(trace -> algorithm.flatMap(protocol -> executed(protocol, trace)));
        return new Run(setting, repetition, seed, measured, broken, down);
    }

    private Measurements measurements(ShardRecord record) {
        try {
            return Measurements.parse(
                    columns, columns.stream().map(column -> record.text()).toList());
        } catch (NumberFormatException e) {
            throw record.unexpected();
        }
    }

    /** Only what was executed in lock-step is shown. */
    private static Optional<BrokenRun> executed(Protocol<?> protocol, String text) {
        Recording recording = ItfFile.parse("a trace in a shard", text).decode(protocol);
        Trace trace = recording
                .violation()
                .map(claim -> Trace.execute(protocol, recording.schedule(), claim))
                .filter(executed -> executed.violation().isPresent())
                .orElseGet(() -> Trace.execute(protocol, recording.schedule()));
        return trace.violation().map(violation -> new BrokenRun(trace, violation, Optional.empty()));
    }
}
