package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogAdmin;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Inspects a store or a backup. */
@Command(
        name = "check",
        description = {
            "Check a member's folder or a backup, and show how far each log goes.",
            "It changes nothing. The exit code is 1 if it finds damage."
        })
final class LogCheckCommand extends Question {
    @Parameters(index = "0", paramLabel = "FOLDER", description = "A folder such as journal/p0-log, or a backup.")
    Path path = Path.of("");

    @Override
    protected Answer answer(Console console) {
        return describe(LogAdmin.check(console.resolve(path)));
    }

    static Answer describe(LogAdmin.Report report) {
        return new Answer(
                report.isSound() ? Exit.HOLDS : Exit.REFUTED,
                report + "\n",
                new TreeMap<>(Map.of(
                        "slots",
                        report.slots(),
                        "lines",
                        report.toString().lines().toList())),
                new TreeMap<>(Map.of("logs", report.slots().size(), "sound", report.isSound())));
    }
}
