package dev.earshot.runtime.akka.cluster;

import static dev.earshot.runtime.akka.cluster.TwoCarriers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Security;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each case runs in a JVM that takes its names from a file, and caches answers and failures for ever. */
class UncachedDnsLookupTest {
    @TempDir
    Path folder;

    @Tag("slow")
    @Test
    void a_name_that_resolves_late_is_waited_for_and_followed_when_it_moves() throws Exception {
        inOwnJvm("moving");
    }

    @Tag("medium")
    @Test
    void a_name_for_loopback_is_refused_if_a_peer_is_on_another_machine() throws Exception {
        inOwnJvm("loopback");
    }

    private void inOwnJvm(String which) throws Exception {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "it needs several loopback addresses");
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        UncachedDnsLookupTest.class.getName(),
                        which,
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(jvm.waitFor()).as(output).isZero();
        } finally {
            jvm.destroyForcibly();
        }
    }

    public static void main(String[] args) throws IOException {
        Security.setProperty("networkaddress.cache.ttl", "-1");
        Security.setProperty("networkaddress.cache.negative.ttl", "-1");
        Path folder = Path.of(args[1]);
        hosts(folder, "");
        if (args[0].equals("moving")) {
            moving(folder);
        } else {
            loopback(folder);
        }
    }

    private static void hosts(Path folder, String lines) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("next"), "127.0.0.1 localhost\n" + lines + "\n"),
                folder.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void moving(Path folder) throws IOException {
        try (TwoCarriers pair = new TwoCarriers(folder, "members.test", false);
                SilentProxy first = pair.proxy("127.0.0.2", 0);
                SilentProxy second = pair.proxy("127.0.0.2", 1)) {
            pair.start(0, "");
            pair.start(1, "");
            await(
                    "it says that it waits",
                    () -> pair.notices.contains("waits for the name members.test of p1, which does not resolve"));
            hosts(folder, "127.0.0.2 members.test");
            pair.awaitHeard();

            first.cut();
            second.cut();
            hosts(folder, "127.0.0.1 members.test");
            pair.awaitHeard();

            assertThat(pair.notices).contains("finds members.test at 127.0.0.1");
        }
    }

    /** No carrier is started, so nothing is sent to the other address even if the check fails. */
    private static void loopback(Path folder) throws IOException {
        hosts(folder, "127.0.1.1 here.test\n127.0.0.2 beside.test\n192.0.2.77 there.test");
        Endpoint here = new Endpoint("here.test", "here.test", 1, 2, 0);
        Endpoint there = new Endpoint("there.test", "there.test", 1, 2, 0);

        new ListenAddressCheck(here).requireReachable("p1", UncachedDnsLookup.lookUp("beside.test"));
        new ListenAddressCheck(here).requireReachable("p1", UncachedDnsLookup.lookUp("unknown.test"));
        new ListenAddressCheck(there).requireReachable("p1", UncachedDnsLookup.lookUp("there.test"));
        new ListenAddressCheck(new Endpoint("here.test", "127.0.0.1", 1, 2, 0))
                .requireReachable("p1", UncachedDnsLookup.lookUp("there.test"));
        assertThatThrownBy(() ->
                        new ListenAddressCheck(here).requireReachable("p1", UncachedDnsLookup.lookUp("there.test")))
                .isInstanceOf(RefusedException.class)
                .hasMessage("the name here.test stands for the loopback address 127.0.1.1 on this machine, where"
                        + " p1 at 192.0.2.77 cannot reach it; set this member's bind to an address of the machine"
                        + " or to \"0.0.0.0\", or correct the hosts file");

        ListenAddressCheck moving = new ListenAddressCheck(here);
        assertThat(moving.displacement()).isEmpty();
        hosts(folder, "127.0.1.2 here.test");
        assertThat(moving.displacement())
                .hasValue("listens on 127.0.1.1, but its name here.test stands for 127.0.1.2; start it again, with"
                        + " bind = \"0.0.0.0\" if its address may change while it runs");
        assertThat(moving.displacement()).as("it is said once").isEmpty();
    }
}
