package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.log.admission.LogProtocolAdmission;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.verify.ProtocolAdmission.Use;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogHost;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that writes the folder of a new group's first voter. */
abstract class NewGroupCommand extends Question {
    @Mixin
    GroupFileOptions file = new GroupFileOptions();

    @Mixin
    LogProtocolAdmission admission = new LogProtocolAdmission();

    abstract LogAdmin.Report write(Console console, LogAdmin admin);

    @Override
    protected final Answer answer(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        LogHost.Builder builder = LogHost.builder();
        if (group.code().protocol().isPresent()) {
            Protocol<?> protocol = file.protocol(console, group);
            // a backup or a damaged store names no protocol, so this may be the first log of this one
            if (admission.admit(console, protocol, Use.NEW).isEmpty()) {
                throw new InputException("no group is made, since " + protocol.name() + " is refuted");
            }
            builder.protocol(protocol);
        }
        return LogCheckCommand.describe(write(console, LogAdmin.of(builder, group)));
    }

    @Command(
            name = "restore",
            description = {
                "Make a new group from a backup.",
                "Run it on the machine of p0, whose folder it writes. Then start all members."
            })
    static final class Restore extends NewGroupCommand {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE", description = "A backup of each log.")
        List<Path> backups = new ArrayList<>();

        @Override
        LogAdmin.Report write(Console console, LogAdmin admin) {
            return admin.restore(backups.stream().map(console::resolve).toArray(Path[]::new));
        }
    }

    @Command(
            name = "recover",
            description = {
                "Make a new group from one stopped survivor, after a majority is lost.",
                "Writes that it has not seen are lost. Its old files are kept."
            })
    static final class Recover extends NewGroupCommand {
        @Parameters(index = "1", paramLabel = "MEMBER", description = "The survivor: p0, p1, …")
        String member = "";

        @Override
        LogAdmin.Report write(Console console, LogAdmin admin) {
            return admin.recover(member, Map.of(KeyValueStore.LOG, new KeyValueStore()));
        }
    }
}
