package dev.earshot.experiments.run;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * The runs that a folder has of an experiment, whatever code made them. It makes no run, so the experiment may be
 * {@linkplain Experiment#stored one of labels}. The files are those of {@code docs/formats/experiment.md}.
 */
@NullMarked
public final class StoredStudy {
    private final Experiment experiment;
    private final Path folder;
    private final List<String> origin;
    private final RunStore runs;

    private StoredStudy(Experiment experiment, Path folder, List<String> origin, RunStore runs) {
        this.experiment = experiment;
        this.folder = folder;
        this.origin = origin;
        this.runs = runs;
    }

    /**
     * Reads the folder; empty if it has no study, another one, or one that cannot be read. {@link ExperimentRunner#run}
     * says why it refuses such a folder.
     */
    public static Optional<StoredStudy> in(Path folder, Experiment experiment) {
        try {
            List<String> origin = Origin.read(folder);
            String asked = Origin.of(experiment, machine(origin), Origin.earshot(), Map.of());
            if (new OriginComparison(origin, asked.lines().toList())
                    .otherStudy(true)
                    .isPresent()) {
                return Optional.empty();
            }
            List<Run> runs = new ArrayList<>();
            new StoredRuns(experiment, folder, origin).read(runs::add);
            return Optional.of(new StoredStudy(experiment, folder, origin, new RunsInMemory(runs, run -> {})));
        } catch (IOException | StoredRuns.ForeignRunsException e) {
            return Optional.empty();
        }
    }

    /** The machine on which its real-time runs were measured; no entry if all are simulated. */
    public Map<String, String> machine() {
        return machine(origin);
    }

    private static Map<String, String> machine(List<String> origin) {
        Map<String, String> machine = new LinkedHashMap<>();
        for (String name : Origin.machine().keySet()) {
            Origin.value(origin, name).ifPresent(value -> machine.put(name, value));
        }
        return machine;
    }

    /** Whether the folder was filled with just the values of the experiment, in their order. */
    public boolean hasSameValues() {
        return experiment.axes().entrySet().stream().allMatch(axis -> has(axis.getKey(), axis.getValue()));
    }

    private boolean has(Key key, List<String> values) {
        return Origin.value(origin, key.word()).map(values.toString()::equals).orElse(!key.isNamed(values));
    }

    /** The runs that the experiment asks for, by its stopping rule if it has one; empty if the folder lacks one. */
    public Optional<List<Run>> complete() {
        ExperimentRunner runner =
                new ExperimentRunner(experiment, runs, ExperimentRunner.Share.ALL, ExperimentRunner::simulated);
        return runner.isComplete() ? Optional.of(runner.runs()) : Optional.empty();
    }

    /** Those that it has of the first so many runs of each setting. */
    public List<Run> first(ToIntFunction<Setting> count) {
        return experiment.settings().stream()
                .flatMap(setting -> runs.of(setting.index(), count.applyAsInt(setting)).stream())
                .toList();
    }

    /** Whether an attempt was stopped before it had sorted its runs into {@code runs.csv}. */
    public boolean isUnsealed() {
        return Files.exists(folder.resolve(ResultFolder.LOG));
    }

    /** Sorts those runs in. They stay the runs of the code that made them. */
    public void seal() {
        try (ResultFolder results = new ResultFolder(experiment, folder, String.join("\n", origin))) {
            results.seal();
        }
    }
}
