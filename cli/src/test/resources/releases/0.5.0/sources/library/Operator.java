package library;

import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogHost;
import dev.earshot.log.ReplicatedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Backs up, checks, restores and recovers a log of one member, in an empty folder. It returns a line for each result. */
public final class Operator implements Function<Path, List<String>> {
    @Override
    public List<String> apply(Path folder) {
        List<String> lines = new ArrayList<>();
        Path early = folder.resolve("early.backup");
        Path late = folder.resolve("late.backup");
        Map<String, String> first = freeAddress();
        try (LogHost host = settings(folder.resolve("first")).join(first, "p0")) {
            ReplicatedLog<Text> log = host.open("text", new Text());
            append(log, "a");
            lines.add("saved " + describe(LogAdmin.backup(log, early)));
            append(log, "b");
            try (LogClient client = LogClient.builder().patience(Duration.ofMinutes(2)).connect(List.of(host.address()), "text")) {
                lines.add("saved " + describe(LogAdmin.backup(client, late)));
                lines.add("diagnosis " + LogAdmin.diagnose(client));
            }
            append(log, "c");
        }
        lines.add("checked " + describe(LogAdmin.check(folder.resolve("first"))));
        lines.add("later " + (LogAdmin.check(late).slots().get("text") > LogAdmin.check(early).slots().get("text")));

        Map<String, String> second = freeAddress();
        lines.add("restored " + describe(LogAdmin.of(settings(folder.resolve("second")), second).restore(late)));
        try (LogHost host = settings(folder.resolve("second")).join(second, "p0")) {
            lines.add(append(host.open("text", new Text()), "!"));
        }

        Map<String, String> third = freeAddress();
        LogAdmin admin = LogAdmin.of(settings(folder.resolve("first")), third);
        lines.add("recovered " + describe(admin.recover("p0", Map.of("text", new Text()))));
        try (LogHost host = settings(folder.resolve("first")).join(third, "p0")) {
            lines.add(append(host.open("text", new Text()), "!"));
        }
        return lines;
    }

    private static LogHost.Builder settings(Path directory) {
        return LogHost.builder().patience(Duration.ofMinutes(2)).notices(line -> {}).bind("127.0.0.1").directory(directory);
    }

    private static Map<String, String> freeAddress() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Map.of("p0", "127.0.0.1:" + socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String append(ReplicatedLog<Text> log, String command) {
        return new String(log.append(command.getBytes(StandardCharsets.UTF_8)).join().value(), StandardCharsets.UTF_8);
    }

    private static String describe(LogAdmin.Report report) {
        return report.isSound() + " " + report.slots().keySet();
    }
}
