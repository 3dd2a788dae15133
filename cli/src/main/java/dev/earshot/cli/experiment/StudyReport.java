package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Version;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.report.ExperimentReport;
import dev.earshot.experiments.report.Summary;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the page, the plots and the summary of a study.
 *
 * @param folder as the user named it
 * @param undecided the fraction of the instances of a setting that may be undecided
 * @param names whether the study names a key
 */
@NullMarked
record StudyReport(
        Console console,
        ClassPathOption classPath,
        Path folder,
        double undecided,
        Predicate<Key> names,
        StudyFiles files) {
    /** The version of this Earshot. */
    static String version() {
        return new Version().getVersion()[0].substring("earshot ".length());
    }

    /** @param environment the release, the machine and the files that made the runs */
    Answer write(Summary runs, Map<String, String> environment) {
        Summary summary = runs.naming(names);
        Path out = console.resolve(folder);
        ExperimentReport.write(summary, out, environment, files::claimPlot);
        Answer answer = answer(summary, Optional.of(folder), environment);
        ExperimentReport.replace(out.resolve(StoredSummary.FILE), AnswerFormat.JSON.write("experiment", answer));
        files.record();
        return answer;
    }

    /** The same answer, without files. */
    Answer unwritten(Summary summary, Map<String, String> environment) {
        return answer(summary.naming(names), Optional.empty(), environment);
    }

    private Answer answer(Summary summary, Optional<Path> written, Map<String, String> environment) {
        return new ExperimentAnswer(summary, undecided, written, environment, names)
                .answer(ExperimentCommand.kept(classPath, console, summary));
    }
}
