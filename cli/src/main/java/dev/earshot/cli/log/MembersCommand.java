package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogException;
import dev.earshot.log.LogStatus;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.wire.Endpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows and changes the members of a log. */
@Command(
        name = "members",
        description = {
            "Show the members of a log, or change them through the log.",
            "To add one, put it at the end of the group file and start it first."
        })
final class MembersCommand extends LogClientCommand {
    private static final List<String> CHANGES = List.of("add", "learner", "remove", "lead");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "CHANGE",
            description = "add (as a voter), learner (add without a vote), remove, or lead (make it the leader).")
    @Nullable
    String change;

    @Parameters(index = "2", arity = "0..1", paramLabel = "MEMBER", description = "Which one: p0, p1, …")
    @Nullable
    String member;

    @Override
    Answer ask(Console console, GroupConfig group, LogClient client) {
        if (change != null) {
            try {
                change(group, client, change).join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof LogException refusal && refusal.reason() == LogException.Reason.REFUSED
                        ? new InputException(
                                refusal.getMessage() + down(client.status().join()), refusal)
                        : e;
            }
        }
        return LogStatusCommand.describe(client.status().join(), Exit.HOLDS);
    }

    private static String down(LogStatus status) {
        List<String> down = status.members().stream()
                .filter(member -> !member.reachable())
                .map(LogStatus.Member::name)
                .toList();
        return down.isEmpty() ? "" : " (down: " + String.join(", ", down) + ")";
    }

    private CompletableFuture<Void> change(GroupConfig group, LogClient client, String change) {
        if (!CHANGES.contains(change)) {
            throw new InputException("unknown change '" + change + "'"
                    + Nearest.question(change, CHANGES, "the changes are " + String.join(", ", CHANGES)));
        }
        if (member == null) {
            throw new InputException(change + " needs a member, as in: " + change + " p" + (group.n() - 1));
        }
        return switch (change) {
            case "add" -> client.addVoter(member, address(group, member));
            case "learner" -> client.addLearner(member, address(group, member));
            case "remove" -> client.remove(member);
            default -> client.handOver(member);
        };
    }

    private static String address(GroupConfig group, String member) {
        Endpoint endpoint = group.members().get(group.indexOf(member));
        return (endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host()) + ":" + endpoint.port();
    }
}
