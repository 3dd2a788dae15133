package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/** An experiment whose runs are dealt to shards, which need not hear of each other. Not part of the API. */
@NullMarked
public final class ShardedExperiment {
    private final Experiment experiment;
    private final int shards;
    private final boolean real;

    /** The experiment in this many shards, {@code shards >= 1}. */
    public ShardedExperiment(Experiment experiment, int shards) {
        this.experiment = experiment;
        this.shards = shards;
        this.real = experiment.settings().stream()
                .anyMatch(setting -> setting.workload().real());
    }

    /** The hash of Earshot's code that makes the runs. */
    public static String code() {
        return Origin.earshot();
    }

    /** Whether some runs are in real time, and so measure a machine. */
    public boolean isReal() {
        return real;
    }

    /** The shard that makes this run, counted from 0. */
    public int shardOf(Setting setting, int repetition) {
        if (experiment.until().isPresent()) {
            // the stopping rule needs all earlier runs of its setting
            return setting.index() % shards;
        }
        // in real time each machine runs every setting, so that a slow one affects all alike
        long before = real ? 0 : (long) setting.index() * experiment.repetitions();
        return (int) ((before + repetition) % shards);
    }

    /**
     * Makes the runs of one shard that are missing.
     *
     * @param earlier the runs of an earlier attempt
     * @param keep takes each new run, on the calling thread
     * @return all runs of the shard, grouped by setting, in the order of repetitions
     */
    public List<Run> run(
            int shard, List<Run> earlier, Consumer<Run> keep, int threads, ExperimentRunner.Progress progress)
            throws InterruptedException {
        ExperimentRunner runner = runner(earlier, keep, (setting, repetition) -> shardOf(setting, repetition) == shard);
        runner.all(threads, progress);
        return runner.runs();
    }

    /** The first so many runs of each setting, in memory; the earlier ones are not made again. Not for a stopping rule. */
    public static List<Run> some(
            Experiment experiment,
            ExperimentRunner.Simulator simulator,
            ToIntFunction<Setting> repetitions,
            List<Run> earlier,
            int threads,
            ExperimentRunner.Progress progress)
            throws InterruptedException {
        ExperimentRunner runner = new ExperimentRunner(
                experiment,
                new RunsInMemory(earlier, run -> {}),
                (setting, repetition) -> repetition < repetitions.applyAsInt(setting),
                simulator);
        runner.all(threads, progress);
        return runner.runs();
    }

    /**
     * Sorts the runs of all shards. No run is made.
     *
     * @return the runs, grouped by setting, in the order of repetitions
     * @throws BadExperimentException if a run is missing
     */
    public List<Run> merge(List<Run> ofShards) {
        RunStore all = new RunsInMemory(ofShards, run -> {});
        List<Run> runs = new ArrayList<>();
        for (Setting setting : experiment.settings()) {
            List<Run> some = all.of(setting.index(), experiment.repetitions());
            // where a stopping rule ended a setting, it is that of the release that made the shards
            int least = experiment.until().isPresent()
                    ? Math.min(ExperimentRunner.FIRST_LOOK, experiment.repetitions())
                    : experiment.repetitions();
            if (some.size() < least || some.get(some.size() - 1).repetition() != some.size() - 1) {
                throw new BadExperimentException(
                        List.of("the shards lack runs of the study; remove them, and run them again"));
            }
            runs.addAll(some);
        }
        return runs;
    }

    /**
     * Writes merged runs to a folder, as {@link ExperimentRunner#run} would have where they were made.
     *
     * @param machine on which real-time runs were measured, as {@link Origin#machine} describes it
     * @param earshot the {@link #code} that made them
     * @param origins the {@link Experiment#origins} that they had
     * @throws BadExperimentException if the folder has other runs
     */
    public void write(
            List<Run> runs, Path folder, Map<String, String> machine, String earshot, Map<String, String> origins) {
        String origin = Origin.of(experiment, machine, earshot, origins);
        try (ResultFolder results = new ResultFolder(experiment, folder, origin)) {
            requireSame(runs, results, folder);
            runs.stream()
                    .filter(run -> !results.has(run.setting(), run.repetition()))
                    .forEach(results::add);
            results.seal();
        }
    }

    private void requireSame(List<Run> runs, RunStore results, Path folder) {
        RunsInMemory ofShards = new RunsInMemory(runs, run -> {});
        for (Setting setting : experiment.settings()) {
            for (Run there : results.of(setting.index(), experiment.repetitions())) {
                Run here = ofShards.runs(setting.index()).getOrDefault(there.repetition(), there);
                if (!here.repeats(there)) {
                    throw new BadExperimentException(List.of(folder + " has other figures than the shards for run "
                            + there.repetition() + " of setting " + there.setting()
                            + "; choose another folder, or remove that one"));
                }
            }
        }
    }

    private ExperimentRunner runner(List<Run> runs, Consumer<Run> keep, ExperimentRunner.Share share) {
        return new ExperimentRunner(experiment, new RunsInMemory(runs, keep), share, ExperimentRunner::simulated);
    }
}
