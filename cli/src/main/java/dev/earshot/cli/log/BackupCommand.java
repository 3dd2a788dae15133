package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.report.Answer;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogException;
import dev.earshot.log.LogInternals;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a running log in a file. */
@Command(name = "backup", description = "Save a consistent, checksummed copy of a running log.")
final class BackupCommand extends LogClientCommand {
    @Parameters(index = "1", paramLabel = "FILE", description = "The backup. An earlier one is replaced atomically.")
    Path backup = Path.of("");

    @Option(names = "--replace", description = "Also replace a backup that is later, damaged or of another log.")
    boolean replacesAny;

    @Override
    Answer ask(Console console, GroupConfig group, LogClient client) {
        try {
            Path path = console.resolve(backup);
            return LogCheckCommand.describe(
                    replacesAny ? LogInternals.replaceBackup(client, path) : LogAdmin.backup(client, path));
        } catch (LogException e) {
            throw new CompletionException(e);
        }
    }
}
