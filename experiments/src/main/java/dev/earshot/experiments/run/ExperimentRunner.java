package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.StoppingRule;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Runs an experiment into a folder, resuming where an earlier attempt was stopped. Neither the results nor the set of
 * runs depend on threads, because the stopping rule is checked after fixed numbers of runs.
 */
public final class ExperimentRunner {
    /** The stopping rule is first checked after this many runs, and then whenever the number has grown by half. */
    static final int FIRST_LOOK = 20;

    /** The number of settings for which a stored run is repeated as a check. */
    private static final int CHECKED = 16;

    private final Experiment experiment;
    private final RunStore results;
    private final Share share;
    private final Simulator simulator;
    /** How many runs each setting is to have at present. */
    private final int[] wanted;

    /** How many of the wanted runs each setting has. */
    private final int[] done;

    private final WarmUp warmUp = new WarmUp();
    private int total;

    /** Which of the runs a runner makes. With a stopping rule, it has all of a setting or none. */
    @FunctionalInterface
    interface Share {
        Share ALL = (setting, repetition) -> true;

        boolean has(Setting setting, int repetition);
    }

    ExperimentRunner(Experiment experiment, RunStore results, Share share, Simulator simulator) {
        this.share = share;
        this.simulator = simulator;
        this.experiment = experiment;
        this.results = results;
        this.wanted = new int[experiment.settings().size()];
        this.done = new int[experiment.settings().size()];
    }

    /** Makes simulated runs, here or elsewhere. */
    @FunctionalInterface
    public interface Simulator {
        /** What {@link #simulated} gives. */
        Measurements run(Setting setting, long seed) throws InterruptedException;

        /** How many of these threads may ask for runs of the settings at a time. */
        default int threadsFor(List<Setting> settings, int wanted) {
            return RunQueue.threadsFor(settings, wanted);
        }
    }

    /** Receives the progress of a sweep. */
    @FunctionalInterface
    public interface Progress {
        /** Reports the runs done, the total known so far, and how many came from an earlier attempt. */
        void at(long done, long all, long earlier);
    }

    /**
     * Runs what is missing, also after values were added to a simulated experiment.
     *
     * @param threads how many simulated runs at a time
     * @return all runs of the experiment, grouped by setting, in the order of repetitions
     * @throws BadExperimentException if the folder has another experiment, or runs of other code
     */
    public static List<Run> run(Experiment experiment, Path folder, int threads, Progress progress)
            throws InterruptedException {
        return run(experiment, folder, threads, progress, ExperimentRunner::simulated);
    }

    /** The same, with simulated runs made by this simulator. */
    public static List<Run> run(Experiment experiment, Path folder, int threads, Progress progress, Simulator simulator)
            throws InterruptedException {
        try (ResultFolder results = new ResultFolder(experiment, folder)) {
            ExperimentRunner sweep = new ExperimentRunner(experiment, results, Share.ALL, simulator);
            sweep.checkKept();
            results.adopt();
            sweep.all(threads, progress);
            results.seal();
            return sweep.runs();
        }
    }

    /**
     * Deletes the runs of the study in the folder, if it has one. Its origin goes last, so that no crash leaves runs
     * without one.
     */
    public static void discard(Path folder) throws IOException {
        if (Origin.hasStudy(folder)) {
            InstanceCsv.discard(folder);
            for (String file : List.of(ResultFolder.LOG, Rows.FILE, ResultFolder.IDENTITY)) {
                Files.deleteIfExists(folder.resolve(file));
            }
        }
    }

    List<Run> runs() {
        List<Run> runs = new ArrayList<>();
        for (Setting setting : experiment.settings()) {
            runs.addAll(results.of(setting.index(), wanted[setting.index()]));
        }
        return runs;
    }

    /** Stored simulated runs that no longer reproduce came from other code, and must not be mixed with new ones. */
    private void checkKept() throws InterruptedException {
        List<Run> kept = new ArrayList<>();
        for (Setting setting : experiment.settings()) {
            List<Run> first = results.of(setting.index(), 1);
            if (!first.isEmpty() && !setting.parameters().real()) {
                kept.add(first.get(0));
            }
        }
        int step = Math.max(1, kept.size() / CHECKED);
        for (int i = 0; i < kept.size(); i += step) {
            if (!again(kept.get(i)).repeats(kept.get(i))) {
                throw changed(kept.get(i));
            }
        }
    }

    private Run again(Run run) throws InterruptedException {
        return run(experiment.settings().get(run.setting()), run.repetition());
    }

    static BadExperimentException changed(Run run) {
        return new BadExperimentException(List.of("run " + run.repetition() + " of setting " + run.setting()
                + " in the folder of results is not what it is when it is run now: Earshot or the algorithm has"
                + " changed since; " + ResultFolder.REMEDY));
    }

    /** Whether the store has every run that the experiment needs; none is made. */
    boolean isComplete() {
        return experiment.settings().stream().allMatch(setting -> more(setting).isEmpty());
    }

    /** A run that is to be made. */
    private record Task(Setting setting, int repetition) {}

    void all(int threads, Progress progress) throws InterruptedException {
        if (experiment.settings().stream()
                .anyMatch(setting -> setting.parameters().real())) {
            inTurn(progress);
        } else {
            together(threads, progress);
        }
    }

    /**
     * Real-time runs have the machine to themselves. Settings take turns in a new random order for each repetition, so
     * background load affects all of them alike.
     */
    private void inTurn(Progress progress) throws InterruptedException {
        Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingInt(Task::repetition)
                .thenComparingLong(task -> task.setting().seed(experiment.seed(), task.repetition()))
                .thenComparingInt(task -> task.setting().index()));
        experiment.settings().forEach(setting -> tasks.addAll(more(setting)));
        int earlier = total - tasks.size();
        List<Setting> real = tasks.stream()
                .map(Task::setting)
                .filter(setting -> setting.parameters().real() && !setting.isOnProcesses())
                .distinct()
                .toList();
        if (!real.isEmpty()) {
            warmUp.of(real, experiment.seed());
        }
        while (!tasks.isEmpty()) {
            Task task = tasks.remove();
            tasks.addAll(kept(run(task.setting(), task.repetition())));
            progress.at(total - tasks.size(), total, earlier);
        }
    }

    private void together(int threads, Progress progress) throws InterruptedException {
        try (RunQueue<Run> queue = new RunQueue<>(simulator.threadsFor(experiment.settings(), threads))) {
            int pending = 0;
            for (Setting setting : experiment.settings()) {
                pending += queued(more(setting), queue);
            }
            int earlier = total - pending;
            while (pending > 0) {
                pending += queued(kept(queue.next()), queue) - 1;
                progress.at(total - pending, total, earlier);
            }
        }
    }

    private int queued(List<Task> tasks, RunQueue<Run> queue) {
        queue.add(tasks.stream()
                .<RunQueue.Task<Run>>map(task -> isAbandoned -> run(task.setting(), task.repetition()))
                .iterator());
        return tasks.size();
    }

    /** Stores the run, and returns the next tasks of its setting. */
    private List<Task> kept(Run run) {
        results.add(run);
        Setting setting = experiment.settings().get(run.setting());
        return ++done[setting.index()] == wanted[setting.index()] ? more(setting) : List.of();
    }

    /** Further runs of the setting, as long as all asked for so far are there already. */
    private List<Task> more(Setting setting) {
        int index = setting.index();
        while (true) {
            int next = next(setting);
            if (next == wanted[index]) {
                return List.of();
            }
            List<Task> missing = new ArrayList<>();
            for (int repetition = wanted[index]; repetition < next; repetition++) {
                if (!share.has(setting, repetition)) {
                    continue;
                }
                total++;
                if (!results.has(index, repetition)) {
                    missing.add(new Task(setting, repetition));
                }
            }
            done[index] = next - missing.size();
            wanted[index] = next;
            if (!missing.isEmpty()) {
                return missing;
            }
        }
    }

    /** The number of runs that the setting needs, judged by those that it has. */
    private int next(Setting setting) {
        int have = wanted[setting.index()];
        Optional<StoppingRule> until = experiment.until();
        if (until.isEmpty()) {
            return experiment.repetitions();
        }
        if (!share.has(setting, 0)) {
            return 0;
        }
        if (have >= FIRST_LOOK && isKnown(until.get(), setting, results.of(setting.index(), have))) {
            return have;
        }
        return Math.min(experiment.repetitions(), Math.max(FIRST_LOOK, have + have / 2));
    }

    /** Shards without histograms were stopped by the medians of their runs. With one instance, that is the same rule. */
    private static boolean isKnown(StoppingRule rule, Setting setting, List<Run> runs) {
        PooledRuns all = PooledRuns.of(setting, runs);
        if (!rule.statistic().isMean()
                && (all.lacksHistograms()
                        || setting.workload()
                                        .design()
                                        .mostInstances(setting.workload().instances())
                                == 1)) {
            return rule.holds(runs.stream()
                    .mapToDouble(run -> run.measured().get(Metric.LATENCY))
                    .toArray());
        }
        return all.sample(rule.statistic()).filter(rule::holds).isPresent();
    }

    private Run run(Setting setting, int repetition) throws InterruptedException {
        long seed = setting.seed(experiment.seed(), repetition);
        if (setting.parameters().real()) {
            RealRun run = new RealRun(setting.parameters(), seed);
            List<String> rows = new ArrayList<>();
            if (experiment.instanceRows()) {
                run.rowsTo(rows::add);
            }
            boolean cold = !setting.isOnProcesses() && warmUp.isFirst(setting);
            Measurements measured = run.of(setting, seed)
                    .set(Metric.COLD, cold ? 1 : 0)
                    .traits(setting.traits())
                    .rows(rows);
            return new Run(setting.index(), repetition, seed, measured, run.broken(), run.down());
        }
        return new Run(setting.index(), repetition, seed, simulator.run(setting, seed));
    }

    /** The simulated run of the setting with this seed. */
    public static Measurements simulated(Setting setting, long seed) {
        return new SimulatedRun<>(setting.protocol(), setting.parameters(), seed, null)
                .run()
                .traits(setting.traits());
    }

    /**
     * How a claim became false in a run of the setting; nothing if none did, if it happened on Akka in an earlier
     * attempt, or if the setting cannot be run.
     */
    public static Optional<BrokenRun> broken(Setting setting, Run run) {
        if (run.broken().isPresent()
                || !setting.isRunnable()
                || setting.parameters().real()
                || !(run.measured().get(Metric.BROKEN) > 0)) {
            return run.broken();
        }
        return broken(setting, run.seed(), setting.parameters().protocol());
    }

    private static <P extends RoundProcess<?, ?>> Optional<BrokenRun> broken(
            Setting setting, long seed, Protocol<P> protocol) {
        SimulatedRun<P> again = new SimulatedRun<>(protocol, setting.parameters(), seed, null);
        // code may have thrown in an instance that was not monitored
        again.monitorAll();
        again.run();
        return again.broken();
    }
}
