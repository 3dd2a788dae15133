package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Version;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.experiments.report.ExperimentReport;
import dev.earshot.experiments.report.Summary;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the page, the plots and the summary of a study.
 *
 * @param folder as the user named it
 * @param undecided the fraction of the instances of a setting that may be undecided
 * @param namesRules whether the study names its rules, without which its timeouts are compared with no others
 */
@NullMarked
record StudyReport(
        Console console,
        ClassPathOption classPath,
        Path folder,
        double undecided,
        boolean namesRules,
        StudyFiles files) {
    /** The version of this Earshot. */
    static String version() {
        return new Version().getVersion()[0].substring("earshot ".length());
    }

    /** @param environment the release, the machine and the files that made the runs */
    Answer write(Summary summary, Map<String, String> environment) {
        Path out = console.resolve(folder);
        ExperimentReport.write(summary, out, environment, files::claimPlot);
        Answer answer = answer(summary, Optional.of(folder), environment);
        ExperimentReport.replace(out.resolve(StoredSummary.FILE), AnswerFormat.JSON.write("experiment", answer));
        files.record();
        return answer;
    }

    /** The same answer, without files. */
    Answer unwritten(Summary summary, Map<String, String> environment) {
        return answer(summary, Optional.empty(), environment);
    }

    private Answer answer(Summary summary, Optional<Path> written, Map<String, String> environment) {
        return new ExperimentAnswer(summary, undecided, written, environment, namesRules)
                .answer(ExperimentCommand.kept(classPath, console, summary));
    }
}
