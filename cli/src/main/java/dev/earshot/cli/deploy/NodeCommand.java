package dev.earshot.cli.deploy;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.verify.ProtocolAdmission;
import dev.earshot.cli.verify.ProtocolAdmission.Admitted;
import dev.earshot.cli.verify.ProtocolAdmission.Use;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Optional;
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
            paramLabel = "ALGORITHM",
            description = "The algorithm (default: that of the file).")
    String protocol;

    @Option(
            names = "--first-start",
            description = "Found a new group. Give it to each member once; it is refused on a folder that has run.")
    boolean first;

    @Mixin
    ProtocolAdmission admission;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws InterruptedException {
        GroupConfig group = file.read(console);
        // refuses a wrong name before the verification, which can take minutes
        group.indexOf(process);
        Protocol<?> algorithm = file.protocol(console, group, protocol);
        if (algorithm.spec().synchrony() == dev.earshot.specs.Spec.Synchrony.SYNCHRONOUS
                && !group.policy().synchronousAcknowledged()) {
            throw new InputException(algorithm.name()
                    + " is synchronous: a late message, or a process that comes back, can make it decide"
                    + " wrongly; put policy.synchronous = true into the file to run it anyway");
        }
        Use use = first || group.journal().isEmpty() ? Use.NEW : Use.STORED;
        Optional<Admitted> admitted = admission.admit(console, algorithm, use, false);
        if (admitted.isEmpty()) {
            return Exit.REFUTED;
        }
        var builder = Member.ofAny(algorithm);
        if (admitted.get().hasOpenMajority()) {
            console.err().println(process + " does not rely on decidesByMajority(), which is not proved");
            builder.readQuorum(ReadQuorum.ALL);
        }
        Member<?, ?> member = builder.insecure(file.insecure.allowed)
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
