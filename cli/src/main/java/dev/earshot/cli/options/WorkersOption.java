package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.experiments.worker.RemoteWorkers;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.tls.Tls;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which machines make the runs. */
public final class WorkersOption {
    @Option(
            names = "--workers",
            paramLabel = "GROUP",
            description = "Distribute simulated runs to the workers in this group file. Results do not depend on it.")
    Path file;

    @Mixin
    InsecureOption insecure;

    /** Whether there are workers. */
    public boolean isGiven() {
        return file != null;
    }

    /** Connects to them. */
    public RemoteWorkers connect(Console console) {
        GroupConfig group = GroupFileOptions.read(console, file);
        return new RemoteWorkers(group, group.tls(Tls.CLIENT, insecure.allowed, notice -> {}), console.err()::println);
    }
}
