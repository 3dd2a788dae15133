package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrozenGroupsTest {
    @TempDir
    Path folder;

    /** Reaches nobody, so what a member knows comes from its journal. */
    private static final class Alone implements Carrier {
        @Override
        public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {}

        @Override
        public void send(int to, byte[] frame) {}

        @Override
        public void close() {}
    }

    @Test
    void group_files_are_read() {
        GroupConfig demo = GroupConfig.read(FrozenRelease.SECOND.file("group.conf"));
        GroupConfig compose = GroupConfig.read(FrozenRelease.SECOND.file("compose.conf"));

        assertThat(demo.name()).isEqualTo("demo");
        assertThat(demo.code().protocol()).contains("LastVoting");
        assertThat(demo.members()).extracting(Endpoint::clientPort).containsExactly(7200, 7201, 7202);
        assertThat(demo.journal()).contains(FrozenRelease.SECOND.file("journal"));
        assertThat(demo.keys()).isPresent();
        assertThat(compose.members()).extracting(Endpoint::host).containsExactly("p0", "p1", "p2");
        assertThat(compose.journal()).contains(Path.of("/journal").toAbsolutePath());
    }

    @Test
    void a_group_file_keeps_the_rule_that_it_switches_on() {
        GroupConfig group = GroupConfig.read(FrozenRelease.TENTH.file("group.conf"));

        assertThat(RuleSet.of(group.policy()).has(RuntimeRule.SIDELINE)).isTrue();
        assertThat(group.members()).extracting(Endpoint::port).containsExactly(7100, 7101, 7102);
    }

    @Test
    void a_member_answers_with_the_results_in_its_journal() throws Exception {
        FrozenRelease.SECOND.copy("journal", folder);

        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.SECOND.file("classes.jar"));
                Member<Object, Object> member = Member.ofAny(protocol(loader))
                        .insecure(true)
                        .notices(notice -> {})
                        .carrier(new Alone())
                        .join(onFreePorts(), "p0")) {
            assertThat(member.propose(1, 7).toCompletableFuture().get(5, TimeUnit.MINUTES))
                    .isEqualTo(41);
            assertThat(member.propose(2, 7).toCompletableFuture().get(5, TimeUnit.MINUTES))
                    .isEqualTo(42);
        }
    }

    private GroupConfig onFreePorts() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        StringBuilder members = new StringBuilder();
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            sockets.add(new ServerSocket(0, 1, loopback));
        }
        for (int p = 0; p < 3; p++) {
            members.append("{ host = \"127.0.0.1\", port = %d, client-port = %d }\n"
                    .formatted(sockets.get(p).getLocalPort(), sockets.get(p + 3).getLocalPort()));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return GroupConfig.read(
                Files.writeString(folder.resolve("group.conf"), "name = demo\nmembers = [" + members + "]"));
    }

    @Test
    void its_hellos_are_read_and_its_other_frames_are_refused_with_what_to_do() throws Exception {
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.SECOND.file("classes.jar"))) {
            Wire wire = new Wire("demo", 3, 1, protocol(loader), Integer.class, false);
            List<byte[]> frames = Files.readAllLines(FrozenRelease.SECOND.file("frames.hex")).stream()
                    .map(HexFormat.of()::parseHex)
                    .toList();

            assertThat(((Frame.Hello) wire.read(frames.get(0), (from, token) -> true)
                                    .parts()
                                    .get(0))
                            .identity())
                    .isEqualTo(wire.own().text());
            assertThatThrownBy(() -> wire.read(frames.get(frames.size() - 1), (from, token) -> true))
                    .hasMessageEndingWith("upgrade all members to 0.9.0 first");
        }
    }

    @Test
    @Tag("medium")
    void the_catalogue_keeps_its_released_fingerprints_whatever_its_class_files_are() throws IOException {
        for (String line : Files.readAllLines(FrozenRelease.SECOND.file("fingerprints.txt"))) {
            Entry entry = Catalog.find(line.substring(0, line.indexOf(' '))).orElseThrow();

            Map<String, String> identity = Identity.of("g", 4, 1, entry.load(4, Map.of()), Integer.class)
                    .entries();

            assertThat(identity.get("text")).endsWith("fingerprint" + line.substring(line.indexOf(' ')) + ")");
            assertThat(CodeIdentity.of(entry.type())).startsWith(identity.get("classes"));
        }
    }

    private static Protocol<?> protocol(ClassLoader loader) throws ClassNotFoundException {
        return Protocol.of(loader.loadClass("tutorial.TwoThirdsVote"), Map.of());
    }
}
