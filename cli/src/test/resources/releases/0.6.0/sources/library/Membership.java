package library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A log whose members change. {@code main} leaves five folders, in a crash: their snapshots have a session of each member
 * and a learner, and their segments a promotion, another learner and a removal. {@code apply} goes on with them, and
 * returns a line for each result. In a folder named "aliased", the protocol has mutable fields.
 */
public final class Membership implements Function<Path, List<String>> {
    public static void main(String[] arguments) throws InterruptedException {
        Path folder = Path.of(arguments[0]);
        try (LocalGroup group = builder(folder).snapshotBytes(60).local(3)) {
            List<ReplicatedLog<Text>> logs = new ArrayList<>(group.open("text", Text::new));
            logs.add(addLearner(group, logs.get(0)));
            for (int i = 0; i < 12; i++) {
                append(logs.get(i % 4), "" + (char) ('a' + i));
            }
            long slot = logs.get(3).status().slot();
            while (logs.stream().anyMatch(log -> log.status().snapshotSlot() < slot)) {
                append(logs.get(0), "");
                Thread.sleep(20);
            }
        }

        LocalGroup group = builder(folder).local(4);
        List<ReplicatedLog<Text>> logs = new ArrayList<>(group.open("text", Text::new));
        append(logs.get(2), "M");
        logs.get(1).addVoter("p3", group.host(3).address()).join();
        logs.add(addLearner(group, logs.get(1)));
        logs.get(1).remove("p0").join();
        append(logs.get(4), "N");
        System.out.println(append(logs.get(3), "O").index());
        Runtime.getRuntime().halt(0);
    }

    @Override
    public List<String> apply(Path folder) {
        List<String> lines = new ArrayList<>();
        for (int p = 0; p < 5; p++) {
            lines.add("p" + p + " is sound " + LogAdmin.check(folder.resolve("p" + p)).isSound());
        }
        try (LocalGroup group = builder(folder).local(5)) {
            List<ReplicatedLog<Text>> logs = group.open("text", Text::new);
            for (int p = 1; p < 5; p++) {
                append(logs.get(p), "" + p);
                lines.add("p" + p + " reads " + logs.get(p).read(Read.LINEARIZABLE, Text::toString).join().value());
                lines.add("p" + p + " has " + logs.get(p).status().members().stream()
                        .map(member -> member.name() + " " + member.role())
                        .sorted()
                        .toList());
            }
        }
        return lines;
    }

    private static LogHost.Builder builder(Path folder) {
        LogHost.Builder builder = LogHost.builder().patience(Duration.ofMinutes(2)).notices(line -> {}).directory(folder);
        return folder.endsWith("aliased") ? builder.protocol(Remembering::new) : builder;
    }

    private static ReplicatedLog<Text> addLearner(LocalGroup group, ReplicatedLog<Text> through) {
        LogHost added = group.add();
        ReplicatedLog<Text> log = added.open("text", new Text());
        through.addLearner(added.name(), added.address()).join();
        return log;
    }

    private static Result<byte[]> append(ReplicatedLog<Text> log, String command) {
        return log.append(command.getBytes(UTF_8)).join();
    }
}
