package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The inputs in the journals are 10, 11 and 12, and in a second group 20, 21 and 22. A later 999 must never win. */
class FrozenJournalsTest {
    @TempDir
    Path folder;

    private final Map<Integer, Member<Object, Object>> members = new TreeMap<>();
    private final Map<Integer, Consumer<byte[]>> inboxes = new ConcurrentHashMap<>();

    @AfterEach
    void stop() {
        members.values().forEach(Member::close);
        members.clear();
        inboxes.clear();
    }

    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "SIXTH", "SEVENTH", "EIGHTH"})
    void each_journal_holds_what_its_release_read_in_it_also_after_it_is_written_anew(FrozenRelease release)
            throws IOException {
        for (FrozenGroup group : FrozenGroup.of(release)) {
            Path journals = group.unpack(release, folder);
            for (int p = 0; p < 3; p++) {
                List<String> expected = Files.readAllLines(journals.resolve("p" + p + ".txt"));
                long position;
                try (FileDisk disk = new FileDisk(journals.resolve("p" + p))) {
                    JournalFile<?> file = group.open(p, disk);
                    position = file.position();

                    assertThat(FrozenGroup.contents(file)).isEqualTo(expected);
                    assertThat(position == 0).isEqualTo(release == FrozenRelease.SECOND);
                    assertThat(file.remarks())
                            .filteredOn(it -> it.startsWith("has dropped an incomplete write"))
                            .hasSize(group == FrozenGroup.TORN && p == 1 ? 1 : 0);
                    file.keep();
                }
                try (FileDisk disk = new FileDisk(journals.resolve("p" + p))) {
                    JournalFile<?> file = group.open(p, disk);

                    assertThat(FrozenGroup.contents(file)).isEqualTo(expected);
                    assertThat(file.position()).isEqualTo(position + 1);
                    assertThat(file.remarks()).isEmpty();
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "SIXTH", "SEVENTH", "EIGHTH"})
    void without_the_coordinator_the_others_decide_what_they_had_voted_for(FrozenRelease release) throws Exception {
        Path journals = start(FrozenGroup.VOTES, release, 1, 2);

        for (int group = 0; group < 2; group++) {
            int first = 10 * (group + 1);
            assertThat(decide(group, 50, 999)).isIn(first + 1, first + 2);
            assertThat(decide(group, 51, 999)).isIn(first + 1, first + 2);
            assertThat(decide(group, 52, 999)).isEqualTo(first);
        }
        List<String> told = Files.readAllLines(journals.resolve("told.txt"));
        assertThat(told).hasSize(42).contains("0 53 10");
        for (String line : told) {
            String[] words = line.split(" ");
            assertThat(decide(Integer.parseInt(words[0]), Long.parseLong(words[1]), 999))
                    .hasToString(words[2]);
        }
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "SIXTH", "SEVENTH", "EIGHTH"})
    void parameters_waiting_rounds_and_records_resume(FrozenRelease release) throws Exception {
        start(FrozenGroup.PARAMETERS, release, 0, 1, 2);
        assertThat(List.of(decide(0, 1, 9), decide(0, 2, 9), decide(0, 3, 9))).containsOnly(10);

        start(FrozenGroup.WAITING, release, 0, 1, 2);
        assertThat(decide(0, 2, 9)).isIn(10, 11);
        assertThat(List.of(decide(0, 3, 9), decide(0, 4, 9), decide(0, 5, 9))).containsOnly(10);

        start(FrozenGroup.RECORDS, release, 0, 1, 2);
        for (int instance = 1; instance <= 3; instance++) {
            // it needs all three, so only the first to decide is sure to
            Object first = CompletableFuture.anyOf(
                            propose(0, instance, new Auction.Bid("late", 999)).toArray(CompletableFuture<?>[]::new))
                    .get(5, TimeUnit.MINUTES);
            assertThat(first).isEqualTo(new Auction.Bid("björn", 101));
        }
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "SIXTH", "SEVENTH", "EIGHTH"})
    void a_new_incarnation_keeps_its_floor_and_a_torn_tail_loses_no_vote(FrozenRelease release) throws Exception {
        start(FrozenGroup.REBORN, release, 1, 2);
        assertThat(members.get(2).status().toCompletableFuture().get().floor()).isEqualTo(2);
        assertThat(decide(0, 4, 999)).isEqualTo(10);
        // p0 is down, and may know the result of this barred instance
        assertThatThrownBy(members.get(2).propose(2, 999).toCompletableFuture()::join)
                .hasCauseInstanceOf(RejectedExecutionException.class);

        start(FrozenGroup.TORN, release, 1, 2);
        assertThat(decide(0, 2, "later")).isEqualTo("p0".repeat(900));
    }

    @Test
    void a_new_incarnation_keeps_the_bar_of_each_group_and_the_results_that_it_learned() throws Exception {
        Path journals = start(FrozenGroup.BARRED, FrozenRelease.EIGHTH, 1, 2);

        for (String line : Files.readAllLines(journals.resolve("told.txt"))) {
            String[] words = line.split(" ");
            assertThat(decide(Integer.parseInt(words[0]), Long.parseLong(words[1]), 999))
                    .hasToString(words[2]);
        }
        assertThat(decide(1, 3, 999)).isEqualTo(70);
        assertThat(decide(1, 1, 999)).as("barred only in group 0").isEqualTo(999);

        stop();
        try (FileDisk disk = new FileDisk(journals.resolve("p2"))) {
            InstanceBar bar = InstanceBar.read(
                    new ByteReader(FrozenGroup.BARRED.open(2, disk).bar()), 2);

            assertThat(bar.of(0)).hasToString("up to 1, 3");
            assertThat(bar.of(1)).hasToString("2, 5");
        }
    }

    @Tag("medium")
    @Test
    void actors_resume_from_the_journals_that_they_left() throws Exception {
        for (Path classes : List.of(FrozenRelease.SIXTH.file("classes.jar"), FrozenRelease.SIXTH.compiled())) {
            Path journals =
                    FrozenRelease.SIXTH.unpack("journals.zip", "actors", Files.createTempDirectory(folder, "run"));

            assertThat(FrozenRelease.run(classes, "Actors", journals))
                    .isEqualTo(FrozenRelease.SIXTH.returned("Actors"));
        }
    }

    @Tag("medium")
    @Test
    void actors_that_share_proposals_stream_what_they_missed_or_name_the_gap() throws Exception {
        for (Path classes : List.of(FrozenRelease.SEVENTH.file("classes.jar"), FrozenRelease.SEVENTH.compiled())) {
            Path journals =
                    FrozenRelease.SEVENTH.unpack("journals.zip", "shared", Files.createTempDirectory(folder, "run"));

            assertThat(FrozenRelease.run(classes, "Streaming", journals))
                    .isEqualTo(FrozenRelease.SEVENTH.returned("Streaming"));
        }
    }

    private List<CompletableFuture<Object>> propose(int group, long instance, Object input) {
        return members.values().stream()
                .map(member -> member.propose(group, instance, input).toCompletableFuture())
                .toList();
    }

    /** The result on which all running members agree. */
    private Object decide(int group, long instance, Object input) throws Exception {
        List<CompletableFuture<Object>> asked = propose(group, instance, input);
        Object result = asked.get(0).get(5, TimeUnit.MINUTES);
        for (CompletableFuture<Object> each : asked) {
            assertThat(each.get(5, TimeUnit.MINUTES)).isEqualTo(result);
        }
        return result;
    }

    @Tag("medium")
    @Test
    void members_have_all_results_of_their_archives_with_the_order_of_their_collections() throws Exception {
        Path journals = FrozenRelease.ELEVENTH.unpack("journals.zip", "orders", folder);
        GroupConfig config = GroupConfig.read(Files.writeString(
                journals.resolve("group.conf"),
                "name = orders\njournal = \".\"\nmembers = [%s]".formatted(onFreePorts())));
        List<String> told = Files.readAllLines(journals.resolve("told.txt"));
        assertThat(told).hasSize(1400);

        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.ELEVENTH.file("classes.jar"))) {
            for (int p = 0; p < 3; p++) {
                assertThat(journals.resolve("p" + p + "/results")).isNotEmptyFile();
                members.put(
                        p,
                        Member.ofAny(Protocol.of(LastVoting.class, Map.of()))
                                .values(loader.loadClass("library.Order"))
                                .notices(notice -> {})
                                .carrier(carrier(p))
                                .join(config, "p" + p));
                // an unpacked folder is a copy, which its operator confirms
                Files.createFile(journals.resolve("p" + p + "/.moved"));
            }

            for (Member<Object, Object> member : members.values()) {
                for (int instance = 1; instance <= told.size(); instance++) {
                    assertThat(member.read(instance)
                                    .toCompletableFuture()
                                    .get(5, TimeUnit.MINUTES)
                                    .map(Object::toString))
                            .contains(told.get(instance - 1));
                }
            }
        }
    }

    private Path start(FrozenGroup group, FrozenRelease release, int... processes) throws IOException {
        stop();
        Path journals = group.unpack(release, folder);
        GroupConfig config = GroupConfig.read(Files.writeString(
                journals.resolve("group.conf"),
                "name = %s\ngroups = %d\njournal = \".\"\npolicy.timeout = \"20ms\"\nmembers = [%s]"
                        .formatted(group.groupName(), group.groups, onFreePorts())));
        for (int p : processes) {
            members.put(
                    p,
                    Member.ofAny(group.protocol())
                            .values(group.values)
                            .notices(notice -> {})
                            .carrier(carrier(p))
                            .join(config, "p" + p));
        }
        return journals;
    }

    private static String onFreePorts() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        StringBuilder members = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            members.append((i % 2 == 0 ? "{ host = \"127.0.0.1\", port = %d, " : "client-port = %d }\n")
                    .formatted(sockets.get(i).getLocalPort()));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return members.toString();
    }

    private Carrier carrier(int process) {
        return new Carrier() {
            @Override
            public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
                inboxes.put(process, frames);
            }

            @Override
            public void send(int to, byte[] frame) {
                inboxes.getOrDefault(to, lost -> {}).accept(frame);
            }

            @Override
            public void close() {}
        };
    }
}
