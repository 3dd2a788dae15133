package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three real members of the previous release, whose {@code earshot-cli.jar} {@link PreviousJar}
 * names. The new members have other class files of the algorithm. They are compiled and run by the JDK in
 * {@code upgrade.jdk}, by default this one.
 */
@Tag("slow")
class PreviousReleaseTest {
    private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));
    private static final Path NEW_JDK = Path.of(System.getProperty("upgrade.jdk", OWN_JDK.toString()));
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final int IN_FLIGHT = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final List<Process> started = new ArrayList<>();
    private final Map<Long, Object> decided = new ConcurrentHashMap<>();
    private final List<CompletableFuture<Decisions<Object>>> proposals = new ArrayList<>();
    private Client client;

    @AfterEach
    void kill() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void its_members_are_replaced_one_at_a_time_under_load_and_its_clients_go_on() throws Exception {
        PreviousJar.require();
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 3, "protocol = LastVoting\ntls {}"));
        assertThat(Ran.in(folder, "certificates", "group.conf").exit()).isZero();
        String upgraded = recompiled() + File.pathSeparator + CLASS_PATH;
        List<Process> members = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            members.add(earshot(OWN_JDK, PreviousJar.require().toString(), "old-p" + p, "node", "group.conf", "p" + p));
        }
        Client.Settings settings = new Client.Settings(Integer.class, PidSet.all(3), 0, Duration.ofSeconds(1), false);
        try (Client connected = Client.connect(group, Protocol.of(LastVoting<Integer>::new), settings)) {
            client = connected;
            loadUntil(decisions -> decisions.instance() >= 50 && told(decisions, 0, 1, 2));

            for (int p = 0; p < 3; p++) {
                int replaced = p;
                members.get(p).destroyForcibly().onExit().join();
                loadUntil(decisions -> !told(decisions, replaced));
                members.set(p, earshot(NEW_JDK, upgraded, "new-p" + p, "node", "group.conf", "p" + p));
                loadUntil(decisions -> told(decisions, 0, 1, 2));
                oldClientIsServedBy(p);
            }

            // a member can go back without its journal, whatever format that has now
            members.get(0).destroyForcibly().onExit().join();
            Files.move(folder.resolve("journal/p0"), folder.resolve("upgraded"));
            loadUntil(decisions -> !told(decisions, 0));
            earshot(OWN_JDK, PreviousJar.require().toString(), "back-p0", "node", "group.conf", "p0");
            loadUntil(decisions -> told(decisions, 0, 1, 2));
            assertThat(said("back-p0")).contains("is admitted as a new process");

            proposals.forEach(proposal -> check(proposal.join()));
            List<CompletableFuture<Decisions<Object>>> again = new ArrayList<>();
            decided.keySet().forEach(instance -> again.add(propose(instance, -1)));
            again.forEach(proposal -> check(proposal.join()));
        }

        assertThat(decided).hasSameSizeAs(proposals);
        for (int p = 0; p < 3; p++) {
            assertThat(said("new-p" + p))
                    .contains("has read its journal", "has migrated its journal")
                    .doesNotContain("does not fit", "meets a new p1", "meets a new p2");
            assertThat(said("old-p" + p)).doesNotContain("does not fit", "meets a new", "give all members");
        }
        System.out.println(decided.size() + " instances kept their results");
    }

    @Test
    void the_disks_of_a_group_with_both_releases_are_replaced_and_no_result_is_lost() throws Exception {
        PreviousJar.require();
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 2, "protocol = LastVoting"));
        Process old = earshot(OWN_JDK, PreviousJar.require().toString(), "old", "node", "group.conf", "p1");
        Client.Settings settings = new Client.Settings(Integer.class, PidSet.all(2), 0, Duration.ofMinutes(2), false);
        try (Client connected = Client.connect(group, Protocol.of(LastVoting<Integer>::new), settings)) {
            client = connected;
            try (var first =
                    Member.of(LastVoting<Integer>::new).firstStart(true).join(group, "p0")) {
                awaitReady(first);
                LongStream.rangeClosed(1, 80).forEach(i -> decideAtBoth(3 * i));
            }
            Files.delete(folder.resolve("journal/p0/journal"));

            var second = join(group, 0);
            try {
                awaitReady(second);
                old.destroyForcibly().onExit().join();
                assertHasAllResults(second);

                Files.delete(folder.resolve("journal/p1/journal"));
                old = earshot(OWN_JDK, PreviousJar.require().toString(), "old-again", "node", "group.conf", "p1");
                // it would be barred from an instance that begins before
                await(() -> Contact.all(group, false).stream()
                        .allMatch(
                                it -> it.status().filter(MemberStatus::isReady).isPresent()));
                decideAtBoth(1000);
                old.destroyForcibly().onExit().join();

                try (var upgraded = join(group, 1)) {
                    awaitReady(upgraded);
                    second.close();
                    assertHasAllResults(upgraded);
                }
            } finally {
                second.close();
            }
        }
        assertThat(said("old-again")).contains("is admitted as a new process");
    }

    private static Member<Integer, Integer> join(GroupConfig group, int p) {
        return Member.of(LastVoting<Integer>::new).join(group, "p" + p);
    }

    private static void awaitReady(Member<?, ?> member) {
        await(() -> member.status().toCompletableFuture().join().isReady());
    }

    private static void await(BooleanSupplier condition) {
        for (int tries = 0; !condition.getAsBoolean(); tries++) {
            assertThat(tries).as("questions for the status").isLessThan(2400);
            LockSupport.parkNanos(100_000_000);
        }
    }

    /** The client does not wait for a member that it has not reached yet. */
    private void decideAtBoth(long instance) {
        Decisions<Object> decisions;
        do {
            decisions = client.propose(instance, List.of((int) instance, (int) instance))
                    .toCompletableFuture()
                    .orTimeout(4, TimeUnit.MINUTES)
                    .join();
            check(decisions);
        } while (!told(decisions, 0, 1));
    }

    private void assertHasAllResults(Member<Integer, Integer> member) {
        decided.forEach((instance, value) -> assertThat(
                        member.read(instance).toCompletableFuture().join())
                .as("instance %d", instance)
                .contains((Integer) value));
    }

    /** Proposes, a few instances at a time, until a new instance has such outcomes. */
    private void loadUntil(Predicate<Decisions<Object>> done) throws Exception {
        int first = proposals.size();
        for (int oldest = first; ; oldest++) {
            while (proposals.size() < oldest + IN_FLIGHT) {
                proposals.add(propose(proposals.size() + 1L, 10 * proposals.size()));
                LockSupport.parkNanos(100_000_000);
            }
            Decisions<Object> decisions = proposals.get(oldest).get(2, TimeUnit.MINUTES);
            check(decisions);
            if (done.test(decisions)) {
                return;
            }
            assertThat(oldest - first).as("instances without the outcome").isLessThan(5000);
        }
    }

    private CompletableFuture<Decisions<Object>> propose(long instance, int base) {
        return client.propose(instance, List.of(base, base - 1, base - 2)).toCompletableFuture();
    }

    private static boolean told(Decisions<Object> decisions, int... processes) {
        for (int p : processes) {
            if (decisions.of(Pid.of(p)).value().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Some member has a result, and each result is the first that was seen of the instance. */
    private void check(Decisions<Object> decisions) {
        List<Object> results = decisions.outcomes().stream()
                .flatMap(outcome -> outcome.value().stream())
                .toList();
        results.forEach(result -> decided.putIfAbsent(decisions.instance(), result));
        assertThat(results)
                .as("instance %d; the logs are in %s", decisions.instance(), folder)
                .containsOnly(decided.get(decisions.instance()));
    }

    /** It asks an upgraded member for an instance from before the upgrade. */
    private void oldClientIsServedBy(int p) throws Exception {
        String[] arguments = ("propose group.conf --from 50 --inputs 1,2,3 --through p" + p).split(" ");
        int exit = earshot(OWN_JDK, PreviousJar.require().toString(), "client", arguments)
                .waitFor();

        assertThat(said("client")).containsPattern("decided +" + decided.get(50L) + "\\b");
        assertThat(exit).isZero();
    }

    /** A class counts as the catalogue's only beside {@code Catalog}. Elsewhere it is a user's, whose instructions must stay. */
    private Path recompiled() throws Exception {
        Path classes = folder.resolve("classes");
        Path sources = Repository.root().resolve("protocols/src/main/java/dev/earshot/protocols");
        String algorithm = sources.resolve("consensus/LastVoting.java").toString();
        String catalogue = sources.resolve("Catalog.java").toString();
        String javac = NEW_JDK.resolve("bin/javac").toString();
        Process compiler =
                start("javac", List.of(javac, "-g:none", "-cp", CLASS_PATH, "-d", "classes", algorithm, catalogue));
        assertThat(compiler.waitFor()).as(said("javac")).isZero();
        return classes;
    }

    private Process earshot(Path jdk, String classPath, String log, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(jdk.resolve("bin/java").toString()));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, Main.class.getName()));
        command.addAll(List.of(arguments));
        return start(log, command);
    }

    private Process start(String log, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(log + ".log").toFile())
                .start();
        started.add(process);
        return process;
    }

    private String said(String log) throws IOException {
        return Files.readString(folder.resolve(log + ".log"));
    }
}
