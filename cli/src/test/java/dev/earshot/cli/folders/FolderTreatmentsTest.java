package dev.earshot.cli.folders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Members and the log follow the same rules, whatever an operator does to their folders. */
@Tag("medium")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@EnabledOnOs(OS.LINUX)
@NullMarked
class FolderTreatmentsTest {
    private static final String COPY = "runs on a copy of its folder";
    private static final String BOTH_WAYS = "back; if it is new, start each member once with --first-start";

    enum Kind {
        MEMBERS,
        LOG
    }

    /** Commands for each folder $d: while its member runs and has written 1, and after it has written 2 and stopped. */
    enum Treatment {
        NOTHING("true", "true", false),
        CHOWN("true", "chown -R $(id -u) $d", false),
        CHMOD("true", "chmod -R u+rw $d", false),
        RENAMED_AND_BACK("true", "mv $d $d.away; mv $d.away $d", false),
        HARD_LINK_BACKUP_TAKEN("true", "cp -al $d $d.old", false),
        RESTORED_AS_A_WHOLE("cp -a $d $d.old", "rm -r $d; cp -a $d.old $d", true),
        EMPTIED_AND_FILLED("cp -a $d $d.old", "rm $d/*; cp $d.old/* $d", true),
        WRITTEN_OVER("cp -a $d $d.old", "cp -a $d.old/. $d", true),
        /** The store's own files are copied, since the member would write through a link to them. */
        HARD_LINK_BACKUP_RESTORED(
                "cp -al $d $d.old; rm $d.old/*; cp $d/* $d.old", "find $d -type f -delete; cp -al $d.old/. $d", true);

        final String backup;
        final String change;
        final boolean goesBack;

        Treatment(String backup, String change, boolean goesBack) {
            this.backup = backup;
            this.change = change;
            this.goesBack = goesBack;
        }
    }

    private final Path folder;
    private final List<StoredNumber> started = new ArrayList<>();

    FolderTreatmentsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        started.forEach(StoredNumber::stopAll);
    }

    private StoredNumber create(Kind kind, int n) throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, n, ""));
        StoredNumber number = kind == Kind.LOG ? new StoredNumber.InLog(group) : new StoredNumber.InMembers(group);
        started.add(number);
        return number;
    }

    private static void startAll(StoredNumber number, boolean isFirstStart) {
        number.notices.clear();
        IntStream.range(0, number.group.n()).forEach(p -> number.start(p, isFirstStart));
    }

    private StoredNumber stoppedAfterTwo(Kind kind, int n) throws IOException {
        StoredNumber number = create(kind, n);
        startAll(number, true);
        number.write(1);
        number.write(2);
        number.stopAll();
        return number;
    }

    private static String shell(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-ec", command)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0 ? output : "failed: " + output;
    }

    private static void inEachFolder(StoredNumber number, String command) throws IOException, InterruptedException {
        for (int p = 0; p < number.group.n(); p++) {
            String each = "d='" + number.folder(p) + "'; ";
            // a running member may replace a file while a backup reads the folder
            for (int left = 10; shell(each + command).startsWith("failed"); left--) {
                assertThat(left).as(command).isPositive();
                assertThat(shell(each + "rm -rf $d.old")).isEmpty();
            }
        }
    }

    /** Waits until each member has said this, and fails if the read is answered before. */
    private static void awaitNotices(StoredNumber number, String text, CompletableFuture<Integer> read)
            throws InterruptedException {
        for (String name : number.group.processes()) {
            while (number.notices.stream().noneMatch(it -> it.startsWith(name) && it.contains(text))) {
                assertThat(read).isNotDone();
                TimeUnit.MILLISECONDS.sleep(5);
            }
        }
        assertThat(read).isNotDone();
    }

    static Stream<Arguments> table() {
        return Stream.of(Treatment.values())
                .flatMap(row -> Stream.of(Kind.values()).map(kind -> Arguments.of(row, kind, 3)))
                .flatMap(cell -> cell.get()[0] == Treatment.WRITTEN_OVER
                        ? Stream.of(cell, Arguments.of(cell.get()[0], cell.get()[1], 1))
                        : Stream.of(cell));
    }

    @ParameterizedTest
    @MethodSource("table")
    void a_group_waits_for_its_operator_exactly_if_its_folders_are_copies(Treatment treatment, Kind kind, int n)
            throws IOException, InterruptedException {
        StoredNumber number = create(kind, n);
        startAll(number, true);
        number.write(1);
        inEachFolder(number, treatment.backup);
        number.write(2);
        number.stopAll();
        inEachFolder(number, treatment.change);

        startAll(number, false);
        CompletableFuture<Integer> read = number.read();

        if (treatment.goesBack) {
            awaitNotices(number, COPY, read);
            inEachFolder(number, "touch $d/.moved");
            // the copies were taken one after another, so a member may find that its own went back
            read.cancel(false);
            awaitAcceptance(number);
        } else {
            assertThat(number.notices).noneMatch(it -> it.contains(COPY));
            assertThat(read.join()).isEqualTo(2);
        }
    }

    private static void awaitAcceptance(StoredNumber number) throws InterruptedException {
        while (number.notices.stream().noneMatch(it -> it.contains("no longer waits"))) {
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_moved_group_goes_on_when_its_operator_says_so_and_is_not_asked_again(Kind kind)
            throws IOException, InterruptedException {
        StoredNumber number = stoppedAfterTwo(kind, 3);
        inEachFolder(number, "touch $d/.moved; mv $d $d.away; cp -a $d.away $d");

        startAll(number, false);
        CompletableFuture<Integer> read = number.read();
        awaitNotices(number, "touch " + folder.resolve("journal"), read);
        // a copy that vouched for another would have done so within a few heartbeats
        assertThat(read.copy().completeOnTimeout(0, 2, TimeUnit.SECONDS).join()).isZero();
        Files.createFile(number.folder(0).resolve(".moved"));
        Files.createFile(number.folder(1).resolve(".moved"));

        assertThat(read.join()).isEqualTo(2);
        number.write(2);
        number.stopAll();
        startAll(number, false);
        assertThat(number.read().join()).isEqualTo(2);
        assertThat(number.notices).noneMatch(it -> it.contains(COPY));
    }

    @ParameterizedTest
    @EnumSource
    void empty_folders_found_nothing_until_each_member_has_its_first_start(Kind kind)
            throws IOException, InterruptedException {
        StoredNumber number = stoppedAfterTwo(kind, 3);
        inEachFolder(number, "mv $d $d.unmounted");

        startAll(number, false);
        awaitNotices(number, BOTH_WAYS, number.read());
        number.stopAll();
        IntStream.range(0, 3).forEach(p -> number.start(p, p < 2));
        assertThat(number.read().completeOnTimeout(-1, 2, TimeUnit.SECONDS).join())
                .isEqualTo(-1);
        number.stopAll();

        startAll(number, true);
        number.write(1);
        assertThat(number.read().join()).isOne();
    }

    static Stream<Arguments> lostFolders() {
        return Stream.of(Kind.values()).flatMap(kind -> Stream.of(Arguments.of(kind, false), Arguments.of(kind, true)));
    }

    @ParameterizedTest
    @MethodSource("lostFolders")
    void a_lost_folder_rejoins_its_group_also_after_a_mistaken_first_start(Kind kind, boolean isFirstStart)
            throws IOException {
        StoredNumber number = stoppedAfterTwo(kind, 3);
        Files.move(number.folder(0), folder.resolve("lost"));

        IntStream.range(0, 3).forEach(p -> number.start(p, isFirstStart && p == 0));

        assertThat(number.read().join()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void a_first_start_is_refused_on_a_folder_that_has_run_and_changes_nothing(Kind kind)
            throws IOException, InterruptedException {
        StoredNumber number = stoppedAfterTwo(kind, 1);
        String listing = "find '" + number.folder(0) + "' -printf '%p %i %s %T@ %C@\\n' | sort";
        String before = shell(listing);

        assertThatThrownBy(() -> number.start(0, true))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("has run before")
                .hasMessageEndingWith("without --first-start or firstStart(true)");

        assertThat(shell(listing)).isEqualTo(before).contains(".mark-");
        number.start(0, false);
        assertThat(number.read().join()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void a_first_start_that_finds_its_port_in_use_can_be_repeated(Kind kind) throws IOException {
        StoredNumber number = create(kind, 1);
        var own = number.group.members().get(0);
        int port = kind == Kind.LOG ? own.port() : own.clientPort();
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> number.start(0, true)).hasMessageContaining(":" + taken.getLocalPort());
        }

        number.start(0, true);
        number.write(1);

        assertThat(number.read().join()).isOne();
    }
}
