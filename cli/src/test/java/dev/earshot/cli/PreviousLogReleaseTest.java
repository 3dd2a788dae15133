package dev.earshot.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three real members of the key-value store of the previous release, whose {@code earshot-cli.jar}
 * {@link PreviousJar} names. A client writes at each member for as long as that runs.
 */
@Tag("slow")
class PreviousLogReleaseTest {
    private static final String OWN = System.getProperty("java.class.path");
    private static final String PASSWORD = "secret";
    private static final String NEW_FOLDER = "has no state here";
    private static final int WRITES = 20;
    private static final int BATCH = 100;

    /** Between two writes of a client, so that the load leaves a starting JVM room. */
    private static final long PAUSE_NANOS = 50_000_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final List<Process> started = new ArrayList<>();
    private final AtomicLong sent = new AtomicLong();
    /** By key. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    private final Queue<String> counts = new ConcurrentLinkedQueue<>();
    private volatile boolean isWriting = true;

    /** A JVM and its client, which releases a permit for each acknowledged write. */
    private record Member(Process process, int port, Thread client, Semaphore writes) {}

    @AfterEach
    void kill() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void its_members_are_replaced_one_at_a_time_and_no_acknowledged_write_is_lost() throws Exception {
        PreviousJar.require();
        Loopback.write(folder, 3, "tls {}");
        assertThat(Ran.in(folder, "certificates", "group.conf").exit()).isZero();
        List<Member> members = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            members.add(serve(PreviousJar.require().toString(), "old", p));
            // a member says so only after it has waited a while for the others
            while (members.get(0).process().isAlive() && !said("old-p0").contains(NEW_FOLDER)) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        awaitWrites(members);
        Ran newClient = Ran.in(folder, "log", "status", "group.conf", "--patience", "2m");
        assertThat(newClient.out()).contains("RESULT answered=true ");

        // the folder of p1 is that of a crash
        for (int p = 0; p < 3; p++) {
            Member old = members.remove(0);
            (p == 1 ? old.process().destroyForcibly() : terminated(old.process())).waitFor();
            old.client().join();
            awaitWrites(members);
            members.add(serve(OWN, "new", p));
            awaitWrites(members);
            try (RawRespClient wire = RawRespClient.loggedIn(members.get(2).port(), PASSWORD)) {
                // both releases have format 2, so a mixed group refuses none of its commands
                assertThat(wire.ask("MULTI", "SET taken " + p, "GETDEL taken", "EXEC"))
                        .containsExactly("+OK", "+QUEUED", "+QUEUED", "*2 +OK $1 " + p);
            }
            awaitWrites(members);
        }
        isWriting = false;
        for (Member member : members) {
            member.client().join();
        }

        assertThat(counts).as("the replies to INCR").doesNotHaveDuplicates();
        for (Member member : members) {
            assertHasAllWrites(member);
        }
        assertThat(said("old-p0")).contains(NEW_FOLDER);
        for (int p = 0; p < 3; p++) {
            assertThat(said("new-p" + p)).doesNotContain(NEW_FOLDER, "has a new folder");
        }
        Process oldClient = earshot(PreviousJar.require().toString(), "client", "log status group.conf --patience 2m");
        assertThat(new String(oldClient.getInputStream().readAllBytes(), UTF_8)).contains("RESULT answered=true ");

        // the planted fault
        try (RawRespClient wire = RawRespClient.loggedIn(members.get(0).port(), PASSWORD)) {
            wire.ask("DEL " + acknowledged.keySet().iterator().next());
        }
        assertThatThrownBy(() -> assertHasAllWrites(members.get(1))).hasMessageContaining("the acknowledged values");
        System.out.println(
                acknowledged.size() + " of " + sent + " writes were acknowledged, and all members have them");
    }

    private static Process terminated(Process process) {
        process.toHandle().destroy();
        return process;
    }

    private void assertHasAllWrites(Member member) throws IOException {
        try (RawRespClient wire = RawRespClient.loggedIn(member.port(), PASSWORD)) {
            List<String> keys = List.copyOf(acknowledged.keySet());
            for (int from = 0; from < keys.size(); from += BATCH) {
                List<String> batch = keys.subList(from, Math.min(from + BATCH, keys.size()));
                assertThat(wire.ask(batch.stream().map(key -> "GET " + key).toArray(String[]::new)))
                        .as("the acknowledged values; the logs are in %s", folder)
                        .map(reply -> reply.substring(reply.indexOf(' ') + 1))
                        .isEqualTo(batch.stream().map(acknowledged::get).toList());
            }
            long count = Long.parseLong(wire.ask("GET count").get(0).split(" ", -1)[1]);
            assertThat(count).isBetween((long) counts.size(), sent.get());
        }
    }

    private void awaitWrites(List<Member> members) throws InterruptedException {
        members.forEach(member -> member.writes().drainPermits());
        for (Member member : members) {
            assertThat(member.writes().tryAcquire(WRITES, 2, TimeUnit.MINUTES))
                    .as("writes are acknowledged; the logs are in %s", folder)
                    .isTrue();
        }
    }

    private Member serve(String classPath, String release, int p) throws IOException {
        Process process = earshot(classPath, release + "-p" + p, "log serve group.conf p" + p + " --port 0");
        String ready = process.inputReader(UTF_8).readLine();
        assertThat(ready).as(said(release + "-p" + p)).startsWith("p" + p + " serves on ");
        int port = Integer.parseInt(ready.substring(ready.lastIndexOf(':') + 1));
        RawRespClient wire = RawRespClient.loggedIn(port, PASSWORD);
        Semaphore writes = new Semaphore(0);
        Thread client = new Thread(() -> write(wire, writes), "client of p" + p);
        client.setDaemon(true);
        client.start();
        return new Member(process, port, client, writes);
    }

    private void write(RawRespClient wire, Semaphore writes) {
        try (wire) {
            while (isWriting) {
                long number = sent.incrementAndGet();
                List<String> replies = wire.ask("SET key" + number + " value" + number, "INCR count");
                if (replies.get(1).startsWith(":")) {
                    counts.add(replies.get(1));
                }
                if (replies.get(0).equals("+OK")) {
                    acknowledged.put("key" + number, "value" + number);
                    writes.release();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException e) {
            // its member was stopped, and the last write may have taken effect or not
        }
    }

    private Process earshot(String classPath, String log, String arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, Main.class.getName()));
        command.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(folder.resolve(log + ".log").toFile());
        builder.environment().put("EARSHOT_PASSWORD", PASSWORD);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private String said(String log) throws IOException {
        return Files.readString(folder.resolve(log + ".log"));
    }
}
