package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.lockstep.Protocol;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one member. */
@picocli.CommandLine.Command(
        name = "node",
        description = {
            "Run one process of a group on several machines, until it is stopped.",
            "It resumes from its journal. Without one it waits for all others, and founds no group."
        })
public final class NodeCommand implements Command {
    @Mixin
    GroupFileOptions file;

    @Parameters(index = "1", paramLabel = "PROCESS", description = "Which one: p0, p1, …")
    String process;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "PROTOCOL",
            description = "The algorithm (default: that of the file).")
    String protocol;

    @Option(
            names = "--first-start",
            description = "Found a new group. Give it to each member once; it is refused on a folder that has run.")
    boolean first;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        Protocol<?> algorithm = file.protocol(console, group, protocol);
        if (algorithm.spec().synchrony() == dev.earshot.specs.Spec.Synchrony.SYNCHRONOUS
                && !group.policy().synchronousAcknowledged()) {
            throw new InputException(algorithm.name()
                    + " is synchronous: a late message, or a process that comes back, can make it decide"
                    + " wrongly; put policy.synchronous = true into the file to run it anyway");
        }
        Member<?, ?> member = Member.ofAny(algorithm)
                .insecure(file.insecure.allowed)
                .firstStart(first)
                .notices(console.err()::println)
                .join(group, process);
        console.err()
                .println(process + " runs " + algorithm.type().getName() + ", "
                        + AnswerFormat.classes(algorithm.identity(), algorithm.origin()));
        try {
            Interruption.serve(
                    () -> {
                        member.close();
                        console.err().println(process + " has left");
                    },
                    member.stopped());
        } finally {
            member.close();
        }
        return Exit.HOLDS;
    }
}
