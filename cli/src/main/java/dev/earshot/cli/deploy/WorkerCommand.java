package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.report.Exit;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.worker.Worker;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Endpoint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a worker for experiments. */
@picocli.CommandLine.Command(
        name = "worker",
        description = "Execute runs for experiment, simulate and sample with --workers, until it is stopped.")
public final class WorkerCommand implements Command {
    @Mixin
    GroupFileOptions file;

    @Parameters(
            index = "1",
            paramLabel = "PROCESS",
            description = "The member whose address and certificate to use: p0, p1, …")
    String process;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            converter = OptionValues.Threads.class,
            description = "How many runs at a time (default: one for each core).")
    int threads = Runtime.getRuntime().availableProcessors();

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        Endpoint own = group.members().get(group.indexOf(process));
        Optional<Tls> tls = group.tls(process, file.insecure.allowed, notice -> {});
        if (tls.isEmpty() && !file.insecure.allowed) {
            throw new InputException(
                    "the group '" + group.name() + "' has no TLS, so any user of this machine could make"
                            + " the worker read your files and run code; add a section tls, or give --insecure");
        }
        Consumer<String> notices = what -> console.err().println(process + " " + what);
        try (Worker worker = new Worker(
                group,
                process,
                tls,
                new Models(file.classesWithProtocol(console, group).loader(), console.directory()),
                threads)) {
            notices.accept("is up as a worker at " + own.host() + ":" + own.clientPort() + ", with "
                    + Words.count(threads, "thread"));
            Interruption.serve(
                    () -> notices.accept("has left after " + Words.count(worker.jobs(), "job")),
                    new CompletableFuture<>());
        }
        return Exit.HOLDS;
    }
}
