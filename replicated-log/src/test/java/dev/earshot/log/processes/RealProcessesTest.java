package dev.earshot.log.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.LogClient;
import dev.earshot.log.LogStatus;
import dev.earshot.log.Read;
import dev.earshot.log.history.Call;
import dev.earshot.log.history.History;
import dev.earshot.log.history.JepsenFormat;
import dev.earshot.log.history.Linearizability;
import dev.earshot.log.history.Operation;
import dev.earshot.log.history.Outcome;
import dev.earshot.log.replay.Recording.Count;
import dev.earshot.log.simulation.Algorithm;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three JVMs under faults while clients write and read. A fault lasts until the clients have made progress in spite of
 * it, so nothing depends on speed. Histories and the members' notices are left in {@code target/real-processes}.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it sends POSIX signals")
@Timeout(900)
class RealProcessesTest {
    private static final Path OUTPUT = Path.of(System.getProperty("basedir", "."), "target/real-processes");

    private enum Fault {
        KILL_LEADER,
        PAUSE_LEADER,
        ISOLATE_LEADER,
        MUTE_LEADER,
        KILL_ALL,
        DEAFEN_LEADER,
        CUT_ONE_LINK,
        KILL_FOLLOWER,
        PAUSE_FOLLOWER,
        ISOLATE_FOLLOWER
    }

    @TempDir
    Path home;

    @Test
    @Tag("slow")
    void the_log_survives_a_kill_a_pause_and_partitions_of_its_leader_and_a_kill_of_all() throws Exception {
        survives("short", Algorithm.SLOT_PAXOS, List.of(Fault.values()).subList(0, 5), 1);
    }

    @Test
    @Tag("heavy")
    void the_log_survives_each_fault_twice_in_a_random_order() throws Exception {
        long seed = Long.getLong("seed", 2);
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        faults.addAll(List.of(Fault.values()));
        Collections.shuffle(faults, new Random(seed));

        survives("long", Algorithm.SLOT_PAXOS, faults, seed);
    }

    @Test
    @Tag("heavy")
    void the_log_survives_each_fault_with_last_voting() throws Exception {
        survives("last-voting", Algorithm.LAST_VOTING, List.of(Fault.values()), 3);
    }

    @Test
    void unequal_states_and_commands_that_are_lost_repeated_or_refused_and_applied_are_caught() {
        History history = new History();
        history.ok(history.invoke(0, Call.write("a", "1")), null);
        history.fail(history.invoke(0, Call.write("a", "2")));
        history.unknown(history.invoke(0, Call.write("a", "3")));
        List<Operation> seen = history.operations();

        checkStates(List.of("{}; 0", "{}; 0"), seen);
        checkStates(List.of("{}; 0 2"), seen);
        assertThatThrownBy(() -> checkStates(List.of("{}; 0", "{}; 0 2"), seen)).hasMessageContaining("the states");
        assertThatThrownBy(() -> checkStates(List.of("{}; 0 0"), seen)).hasMessageContaining("the applied commands");
        assertThatThrownBy(() -> checkStates(List.of("{}; 2"), seen)).hasMessageContaining("whether command 0");
        assertThatThrownBy(() -> checkStates(List.of("{}; 0 1"), seen)).hasMessageContaining("whether command 1");
    }

    private void survives(String run, Algorithm algorithm, List<Fault> faults, long seed) throws Exception {
        Path notices = Files.writeString(Files.createDirectories(OUTPUT).resolve(run + "-notices.txt"), "");
        try (Cluster cluster = new Cluster(algorithm, home, notices)) {
            cluster.open();
            List<String> addresses = List.copyOf(cluster.addresses.values());
            Clients clients = new Clients(addresses, seed);
            try (LogClient operator = LogClient.builder()
                    .patience(Cluster.PATIENCE)
                    .notices(line -> {})
                    .connect(addresses, MemberMain.LOG)) {
                try (clients) {
                    for (Fault fault : faults) {
                        suffer(fault, cluster, clients, operator);
                    }
                    clients.during("healing", () -> {});
                }
                readAllAndSeal(operator, clients.history);
            } finally {
                try (Writer out = Files.newBufferedWriter(OUTPUT.resolve(run + "-history.edn"))) {
                    JepsenFormat.write(clients.history.operations(), out);
                }
            }
            check(run, cluster, clients.history.operations());
        }
    }

    private static void suffer(Fault fault, Cluster cluster, Clients clients, LogClient operator) throws Exception {
        Child leader = cluster.named(awaitLeaderBut(operator, "").leader().orElseThrow());
        Child follower = cluster.others(leader).get(0);
        Child target = fault.name().endsWith("FOLLOWER") ? follower : leader;
        String what = fault + " (" + target.name + ")";
        switch (fault) {
            case KILL_LEADER, KILL_FOLLOWER -> {
                clients.during(what, () -> cluster.kill(List.of(target)));
                cluster.start(List.of(target));
            }
            case KILL_ALL ->
                clients.during(what, () -> {
                    cluster.kill(cluster.children);
                    cluster.start(cluster.children);
                });
            case PAUSE_LEADER, PAUSE_FOLLOWER -> {
                clients.during(what, () -> target.signal("STOP"));
                clients.during("the end of " + what, () -> target.signal("CONT"));
            }
            case CUT_ONE_LINK -> {
                clients.during(what, () -> cluster.cut(leader, follower));
                clients.during("the end of " + what, cluster::mend);
            }
            case ISOLATE_LEADER, ISOLATE_FOLLOWER, MUTE_LEADER, DEAFEN_LEADER -> {
                clients.during(what, () -> partition(fault, cluster, target));
                if (fault == Fault.ISOLATE_LEADER) {
                    // this shows that the members have no way around the proxies
                    awaitLeaderBut(operator, target.name);
                }
                clients.during("the end of " + what, cluster::mend);
            }
        }
    }

    private static void partition(Fault fault, Cluster cluster, Child target) {
        for (Child other : cluster.others(target)) {
            if (fault != Fault.DEAFEN_LEADER) {
                cluster.cut(target, other);
            }
            if (fault != Fault.MUTE_LEADER) {
                cluster.cut(other, target);
            }
        }
    }

    /** Each read waits for a quorum, which paces the loop. */
    private static LogStatus awaitLeaderBut(LogClient operator, String name) {
        long end = System.nanoTime() + Cluster.PATIENCE.toNanos();
        LogStatus status;
        do {
            assertThat(end - System.nanoTime())
                    .as("the time left to find a leader")
                    .isPositive();
            operator.query(Read.LINEARIZABLE, Registers.bytes("a")).join();
            status = operator.status().join();
        } while (status.leader().orElse(name).equals(name));
        return status;
    }

    private static void readAllAndSeal(LogClient operator, History history) {
        for (String key : Clients.KEYS) {
            int number = history.invoke(-1, Call.read(key));
            byte[] value = operator.query(Read.LINEARIZABLE, Registers.bytes(key))
                    .join()
                    .value();
            history.ok(number, Registers.text(value));
        }
        operator.append(Registers.bytes(Registers.SEAL)).join();
    }

    private static void check(String run, Cluster cluster, List<Operation> history)
            throws IOException, InterruptedException {
        assertThat(Linearizability.violation(history)).isEmpty();

        List<String> states = new ArrayList<>();
        for (Child child : cluster.children) {
            states.add(child.state());
        }
        checkStates(states, history);

        cluster.kill(cluster.children);
        Map<Count, Long> counts = cluster.replay();
        assertThat(counts.get(Count.APPLIED)).isPositive();
        assertThat(counts.get(Count.LATER_PHASES)).isPositive();
        long unknown =
                history.stream().filter(it -> it.outcome() == Outcome.UNKNOWN).count();
        Files.writeString(
                OUTPUT.resolve(run + "-summary.txt"),
                history.size() + " operations, " + unknown + " with unknown outcome; " + counts + "\n");
    }

    private static void checkStates(List<String> states, List<Operation> history) {
        assertThat(states).as("the states").containsOnly(states.get(0));
        List<Integer> order = Registers.appliedIn(states.get(0));
        assertThat(order).as("the applied commands").doesNotHaveDuplicates();
        Set<Integer> applied = new HashSet<>(order);
        for (int number = 0; number < history.size(); number++) {
            Operation operation = history.get(number);
            if (operation.call().kind() != Call.Kind.READ && operation.outcome() != Outcome.UNKNOWN) {
                assertThat(applied.contains(number))
                        .as("whether command %d is applied", number)
                        .isEqualTo(operation.outcome() == Outcome.OK);
            }
        }
    }
}
