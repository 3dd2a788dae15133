package dev.earshot.cli.log;

import dev.earshot.cli.log.experiment.LogExperimentCommand;
import dev.earshot.cli.options.Help;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The family of commands for the replicated log. */
@Command(
        name = "log",
        description = "Run a key-value store on the replicated log, manage its members, or compare algorithms.",
        subcommands = {
            LocalClusterCommand.class,
            ServeCommand.class,
            LogStatusCommand.class,
            MembersCommand.class,
            BackupCommand.class,
            NewGroupCommand.Restore.class,
            NewGroupCommand.Recover.class,
            LogCheckCommand.class,
            LogExperimentCommand.class
        })
public final class LogCommand {
    @Mixin
    Help help = new Help();
}
