package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing here opens a connection. */
class HostNameResolverTest {
    @Test
    void a_resolver_that_hangs_or_fails_is_asked_once_and_its_last_answer_is_used() {
        InetAddress address = InetAddress.getLoopbackAddress();
        List<InetAddress> answer = new ArrayList<>(List.of(address));
        ArrayDeque<Runnable> lookups = new ArrayDeque<>();
        HostNameResolver resolver = new HostNameResolver(host -> List.copyOf(answer), lookups::add);
        CompletableFuture<List<InetAddress>> first = resolver.resolve("a.test");
        lookups.removeFirst().run();
        answer.clear();

        List<InetAddress> whileHanging = resolver.resolve("a.test").join();
        CompletableFuture<List<InetAddress>> afterFailing = resolver.resolve("a.test");
        lookups.removeFirst().run();

        assertThat(lookups).isEmpty();
        assertThat(List.of(first.join(), whileHanging, afterFailing.join())).containsOnly(List.of(address));
    }

    @Test
    @Tag("medium")
    void names_that_move_are_followed_and_an_own_name_for_loopback_is_refused(@TempDir Path folder) throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostNameResolverTest.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(jvm.waitFor()).as(output).isZero();
        } finally {
            jvm.destroyForcibly();
        }
    }

    /** In a JVM that takes its names from a file, and caches answers and failures for ever. */
    public static void main(String[] args) throws Exception {
        Security.setProperty("networkaddress.cache.ttl", "-1");
        Security.setProperty("networkaddress.cache.negative.ttl", "-1");
        Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
        BlockingQueue<String> notices = new LinkedBlockingQueue<>();
        Endpoint here = new Endpoint("here.test", "here.test", 1, 0, 0);
        Map<String, String> members = Map.of("p1", "there.test:1");
        Files.writeString(hosts, "127.0.1.1 here.test");
        BindAddressCheck early = new BindAddressCheck(here, members, notices::add);
        assertThat(HostNameResolver.SYSTEM.resolve("there.test").join()).isEmpty();

        Files.writeString(hosts, "127.0.1.2 here.test\n192.0.2.77 there.test");
        early.recheck("p1", HostPort.parse("there.test:1"));

        assertThat(RecordingNetwork.next(notices))
                .startsWith("listens on 127.0.1.1, but its name here.test stands for 127.0.1.2");
        assertThat(RecordingNetwork.next(notices)).contains("where p1 at 192.0.2.77 cannot reach it");
        assertThatThrownBy(() -> new BindAddressCheck(here, members, notices::add))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("set this member's bind");
        assertThatCode(() -> new BindAddressCheck(new Endpoint("here.test", "0.0.0.0", 1, 0, 0), members, notices::add))
                .doesNotThrowAnyException();

        Files.writeString(hosts, "127.0.0.3 there.test");
        assertThat(HostNameResolver.SYSTEM.resolve("there.test").join())
                .extracting(InetAddress::getHostAddress)
                .containsExactly("127.0.0.3");
    }
}
