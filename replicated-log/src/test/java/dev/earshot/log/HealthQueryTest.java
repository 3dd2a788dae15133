package dev.earshot.log;

import dev.earshot.log.ports.MemberHealth;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class HealthQueryTest {
    @TempDir
    Path folder;

    /** For each member, its name and the peers to which it has a round trip. */
    private static List<String> measured(LogClient client, LogStatus status) {
        List<MemberHealth> members = LogInternals.health(client, status);
        return members.stream()
                .map(it -> it.member() + it.roundTrips().keySet())
                .toList();
    }

    @Test
    @Tag("medium")
    void each_member_tells_its_round_trips_to_the_peers_that_it_reaches() throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 3, ""));
        try (LogHost p0 = Logs.quick().inMemory().join(group, "p0");
                LogHost p1 = Logs.quick().inMemory().join(group, "p1");
                LogClient client =
                        LogClient.builder().patience(Duration.ofMinutes(5)).connect(group, "a")) {
            ReplicatedLog<?> log = p0.open("a", new ConcatenatingMachine());
            p1.open("a", new ConcatenatingMachine());
            try (LogHost p2 = Logs.quick().inMemory().join(group, "p2")) {
                p2.open("a", new ConcatenatingMachine());

                Logs.await(log, now -> measured(client, now).equals(List.of("p0[p1, p2]", "p1[p0, p2]", "p2[p0, p1]")));
            }

            Logs.await(log, now -> measured(client, now).equals(List.of("p0[p1]", "p1[p0]", "p2[]")));
        }
    }
}
