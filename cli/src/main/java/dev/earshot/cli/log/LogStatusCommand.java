package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Table;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogException;
import dev.earshot.log.LogInternals;
import dev.earshot.log.LogStatus;
import dev.earshot.log.ports.MemberHealth;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Shows a log as its leader sees it. */
@Command(
        name = "status",
        description = {
            "Show the leader and commit index of a log, and each member's applied index, lag and round trips.",
            "The exit code is 2 unless there is a leader that reaches all members, and no disk is slow."
        })
final class LogStatusCommand extends LogClientCommand {
    private static final List<String> COLUMNS = List.of("member", "address", "role", "state", "applied", "lag");

    @Override
    Answer ask(Console console, GroupConfig group, LogClient client) {
        LogStatus status = client.status().join();
        boolean well = status.leader().isPresent() && status.members().stream().allMatch(LogStatus.Member::reachable);
        List<MemberHealth> health = LogInternals.health(client, status);
        List<String> troubles = health.stream()
                .map(MemberHealth::diskWarning)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        if (!well) {
            diagnosis(client).filter(why -> !troubles.contains(why)).ifPresent(troubles::add);
        }
        Answer answer = withRoundTrips(
                describe(status, well && troubles.isEmpty() ? Exit.HOLDS : Exit.UNDECIDED),
                new RoundTripTable(status, health));
        return troubles.isEmpty() ? answer : explained(answer, String.join("\n", troubles));
    }

    Answer withRoundTrips(Answer answer, RoundTripTable trips) {
        Map<String, Object> data = new LinkedHashMap<>(answer.data());
        data.put("roundTrips", trips.data());
        trips.nearerLeader().ifPresent(member -> data.put("nearerLeader", member));
        return new Answer(answer.exit(), answer.text() + trips.text(this::leadCommand), data, answer.summary());
    }

    private String leadCommand(String member) {
        List<String> words = new ArrayList<>(List.of("log", "members", file.toString(), "lead", member));
        if (!log.equals(KeyValueStore.LOG)) {
            words.addAll(List.of("--log", log));
        }
        if (insecure.allowed) {
            words.add("--insecure");
        }
        return new ClassPathOption().command(words);
    }

    private static Optional<String> diagnosis(LogClient client) {
        try {
            return LogAdmin.diagnose(client);
        } catch (LogException e) {
            return Optional.of("no diagnosis: " + e.getMessage());
        }
    }

    private static Answer explained(Answer answer, String why) {
        Map<String, Object> data = new LinkedHashMap<>(answer.data());
        data.put("diagnosis", why);
        return new Answer(answer.exit(), answer.text() + why + "\n", data, answer.summary());
    }

    static Answer describe(LogStatus status, Exit exit) {
        List<Map<String, Object>> members = status.members().stream()
                .map(member -> describe(status, member))
                .toList();
        List<List<String>> rows = new ArrayList<>(List.of(COLUMNS));
        members.forEach(member -> rows.add(COLUMNS.stream()
                .map(column -> Objects.toString(member.get(column), "-"))
                .toList()));
        String text = (members.isEmpty()
                        ? "the log is not bootstrapped yet; that needs all members up\n"
                        : Table.of(rows))
                + (status.isLeader()
                        ? ""
                        : status.leader().map(it -> it + " has not answered").orElse("no leader answers")
                                + "; this is the view of " + status.member() + "\n")
                + status.stopped()
                        .map(why -> status.member() + " has stopped: " + why + "\n")
                        .orElse("");
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("answered", true);
        summary.put("leader", status.leader().orElse("none"));
        summary.put("commit", status.commitIndex());
        summary.put("members", members.size());
        summary.put(
                "up",
                status.members().stream().filter(LogStatus.Member::reachable).count());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("viewOf", status.member());
        data.put("leaderChanges", status.leaderChanges());
        data.put("members", members);
        return new Answer(exit, text, data, summary);
    }

    private static Map<String, Object> describe(LogStatus status, LogStatus.Member member) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("member", member.name());
        row.put("address", member.address());
        row.put("role", member.role().name().toLowerCase(Locale.ROOT));
        boolean leads = member.name().equals(status.leader().orElse(null));
        row.put("state", leads ? "leader" : member.reachable() ? "up" : "unreachable");
        member.appliedIndex().ifPresent(applied -> {
            row.put("applied", applied);
            row.put("lag", Math.max(0, status.commitIndex() - applied));
        });
        return row;
    }
}
