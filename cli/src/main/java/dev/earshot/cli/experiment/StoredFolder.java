package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.run.InstanceCsv;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.StoredStudy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * What the folder of a study answers without a run. Its figures do not depend on the Earshot that reads them. Only
 * the Earshot that made the runs adds further ones.
 */
@NullMarked
final class StoredFolder {
    private static final String UNKNOWN = "unknown";

    private final Path folder;
    private final StoredExperiment inputs;
    private final StoredStudy study;
    private final Optional<StoredSummary> earlier;
    private final boolean isUpgraded;
    private final boolean isComplete;
    private final boolean lacksRows;
    private final Summary summary;

    private StoredFolder(Path folder, StoredExperiment inputs, StoredStudy study) {
        Experiment experiment = inputs.experiment();
        this.folder = folder;
        this.inputs = inputs;
        this.study = study;
        this.earlier = StoredSummary.in(folder);
        this.isUpgraded = !Origin.isOfThisEarshot(folder);
        Optional<List<Run>> all =
                earlier.flatMap(it -> reported(it, experiment, study)).or(study::complete);
        List<Run> runs = all.orElseGet(() -> study.first(setting -> experiment.repetitions()));
        this.isComplete = all.isPresent();
        this.lacksRows = (experiment.instanceRows() || Files.exists(folder.resolve(InstanceCsv.FILE)))
                && !InstanceCsv.covers(experiment, runs, folder);
        this.summary = Summary.of(experiment, runs);
    }

    /** Reads a folder that has a study; empty if it has no run of this one. */
    static Optional<StoredFolder> read(Console console, ClassPathOption classPath, StudyText text, Path folder) {
        try {
            StoredExperiment inputs = new StoredExperiment(
                    console,
                    classPath,
                    ExperimentLoader.withDefaultsOf(folder, text),
                    Origin.contents(folder),
                    !Origin.isOfThisEarshot(folder));
            return StoredStudy.in(folder, inputs.experiment())
                    .map(study -> new StoredFolder(folder, inputs, study))
                    .filter(stored -> stored.summary.runs() > 0);
        } catch (BadExperimentException e) {
            // loading it for new runs reports this with all other errors of the text
            return Optional.empty();
        }
    }

    /** The runs of the earlier answer to the same question. Another release may stop a setting after other runs. */
    private static Optional<List<Run>> reported(StoredSummary earlier, Experiment experiment, StoredStudy study) {
        if (!earlier.lacking().isEmpty()
                || earlier.until() == null
                || !Summary.until(experiment).equals(Optional.of(earlier.until()))
                || earlier.repetitions() != experiment.repetitions()
                || earlier.cells().size() != experiment.settings().size()
                || !study.hasSameValues()) {
            return Optional.empty();
        }
        List<Run> runs =
                study.first(setting -> earlier.cells().get(setting.index()).runs());
        return Optional.of(runs)
                .filter(any -> runs.size()
                        == earlier.cells().stream()
                                .mapToInt(StoredSummary.Cell::runs)
                                .sum());
    }

    /**
     * Whether the runs of this Earshot answer the study, for the classes and files that are here. A study that was stopped
     * before its report goes on, since that shows a run.
     */
    boolean needsNoRun() {
        return isComplete
                && study.hasSameValues()
                && !lacksRows
                && inputs.doubt().isEmpty()
                && (earlier.isPresent() || inputs.obstacle().isPresent());
    }

    /**
     * Reports the runs of a folder that {@link #needsNoRun}.
     *
     * @param copies replace the earlier ones only if all the code and files that made the runs are here
     */
    Answer report(Console console, StudyReport report, BiFunction<Experiment, ClassPath, RepeatFolder> copies) {
        if (inputs.obstacle().isEmpty()) {
            copies.apply(inputs.experiment(), inputs.classes()).write(folder, StudyReport.version());
        }
        return answer(console, report, summary);
    }

    /** Reports the runs of another Earshot, with what they leave open. */
    Answer reportOfOtherEarshot(Console console, StudyReport report) {
        List<String> lacking = new ArrayList<>();
        if (!isComplete) {
            lacking.add("the folder lacks runs of this study");
        }
        if (!study.hasSameValues()) {
            lacking.add("the folder was filled with other values, or in another order, so its files stay as they are");
        } else if (isComplete && lacksRows) {
            lacking.add(InstanceCsv.FILE + " lacks the rows of some runs");
        }
        boolean hasHashes = summary.settings().stream()
                .flatMap(it -> it.runs().stream())
                .anyMatch(run -> !Double.isNaN(run.measured().get(Metric.LENGTH)));
        Optional<String> doubt = hasHashes ? inputs.doubt() : inputs.doubtByCopies(folder);
        doubt.ifPresent(cause -> lacking.add("the runs may be of other classes or files, since " + cause));
        if (!lacking.isEmpty()) {
            lacking.add(
                    "only the Earshot that made the runs adds to them, so finish with that release, or use --replace");
        }
        List<String> unconfirmed = hasHashes ? List.of() : inputs.unconfirmed(folder);
        if (!unconfirmed.isEmpty()) {
            console.err()
                    .println("note: runs up to 0.9.0 have no hash of " + String.join(" or ", unconfirmed) + ", and "
                            + RepeatFolder.NAME + " has no copy of its sources; the figures are those of the classes"
                            + " of that time, and are not ranked");
        }
        boolean isInDoubt = doubt.isPresent() || !unconfirmed.isEmpty();
        return answer(console, report, (isInDoubt ? summary.ofOtherCode() : summary).lacking(lacking));
    }

    private Answer answer(Console console, StudyReport report, Summary runs) {
        if (isComplete && study.hasSameValues() && study.isUnsealed()) {
            study.seal();
        }
        Map<String, String> environment = environment();
        if (isUpgraded) {
            String release = environment.get("earshot");
            console.err()
                    .println("note: the figures are those of "
                            + (UNKNOWN.equals(release) ? "another Earshot" : "the Earshot " + release)
                            + ", which made the runs; --replace measures them anew");
        }
        Summary all = runs.lacking(inputs.lacking());
        // the files of a folder number its settings alike
        return study.hasSameValues() ? report.write(all, environment) : report.unwritten(all, environment);
    }

    /** That in which the runs were made. */
    private Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("earshot", isUpgraded ? UNKNOWN : StudyReport.version());
        environment.put("commit", UNKNOWN);
        Origin.machine().keySet().forEach(name -> environment.put(name, UNKNOWN));
        earlier.ifPresent(it -> environment.putAll(it.environment()));
        environment.values().removeIf(Objects::isNull);
        environment.putAll(study.machine());
        Origin.contents(folder).forEach((name, hash) -> environment.put(ExperimentAnswer.CONTENT_OF + name, hash));
        if (isUpgraded) {
            environment.put("reported by", StudyReport.version());
        }
        return environment;
    }
}
