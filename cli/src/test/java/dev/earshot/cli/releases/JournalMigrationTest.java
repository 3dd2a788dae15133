package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.cli.releases.FaultyFileSystem.Operation;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.JournalFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal of format 1 is replaced through the real {@link FileDisk}, on real files. */
class JournalMigrationTest {
    private static final FrozenGroup GROUP = FrozenGroup.VOTES;

    @TempDir
    Path root;

    private Path folder;
    private Path file;
    private byte[] old;
    private List<String> contents;

    @BeforeEach
    void unpack() throws IOException {
        folder = GROUP.unpack(1, root).resolve("p1");
        file = folder.resolve("journal");
        old = Files.readAllBytes(file);
        contents = Files.readAllLines(folder.resolveSibling("p1.txt"));
    }

    /** A machine that dies before some operation, and knows what was not synced by then. */
    private final class Machine implements FaultyFileSystem.Watcher {
        private final Predicate<Path> ignoresSync;
        private int operationsLeft;
        private boolean isDataUnsynced;
        private boolean isMoved;
        private boolean isMoveUnsynced;

        Machine(int operations, Predicate<Path> ignoresSync) {
            this.operationsLeft = operations;
            this.ignoresSync = ignoresSync;
        }

        @Override
        public void before(Operation operation, Path path) throws IOException {
            if (operationsLeft-- <= 0) {
                throw new IOException("the power failed");
            }
            boolean syncs = operation == Operation.SYNC && !ignoresSync.test(path);
            isDataUnsynced = operation == Operation.WRITE || (isDataUnsynced && !(syncs && !path.equals(folder)));
            isMoveUnsynced = operation == Operation.MOVE || (isMoveUnsynced && !(syncs && path.equals(folder)));
            isMoved |= operation == Operation.MOVE;
        }

        void lose(boolean data, boolean names) throws IOException {
            if (data && isDataUnsynced) {
                Files.write(isMoved ? file : folder.resolve("journal.next"), new byte[4096]);
            }
            if (names && isMoveUnsynced) {
                Files.write(file, old);
            }
        }
    }

    private boolean migrates(String view, FaultyFileSystem.Watcher watcher) {
        try (FileDisk disk = new FileDisk(new FaultyFileSystem(view, watcher).path(folder))) {
            return GROUP.open(1, disk).keep();
        } catch (RefusedException e) {
            assertThat(e).hasMessageContaining("the power failed");
            return false;
        }
    }

    /** Crashes before each operation and after the last, with each loss. Gives the number of operations. */
    private int crashEverywhere(Predicate<Path> ignoresSync) throws IOException {
        boolean done = false;
        int operations = 0;
        for (; !done; operations++) {
            for (int loss = 0; loss < 4; loss++) {
                Files.write(file, old);
                Machine machine = new Machine(operations, ignoresSync);
                done = migrates("posix", machine);
                machine.lose(loss % 2 == 1, loss >= 2);

                try (FileDisk disk =
                        new FileDisk(new FaultyFileSystem("posix", (operation, path) -> {}).path(folder))) {
                    JournalFile<?> again = GROUP.open(1, disk);
                    assertThat(FrozenGroup.contents(again)).isEqualTo(contents);
                    assertThat(again.position()).as("the position").isBetween(done ? 1L : 0L, 1L);
                    assertThat(again.keep()).isTrue();
                }
                assertThat(folder.resolve("journal.next")).doesNotExist();
            }
        }
        return operations;
    }

    @Tag("medium")
    @Test
    void a_crash_at_any_step_leaves_the_old_journal_or_the_new_one_whole() throws IOException {
        assertThat(crashEverywhere(path -> false)).isGreaterThan(10);
    }

    @Tag("medium")
    @Test
    void these_crashes_catch_a_missing_sync_of_the_file_or_of_its_folder() {
        assertThatThrownBy(() -> crashEverywhere(path -> !path.equals(folder))).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> crashEverywhere(folder::equals)).hasMessageContaining("the position");
    }

    @Test
    void a_refused_start_changes_no_byte() throws IOException {
        List<Operation> seen = new ArrayList<>();
        Path watched = new FaultyFileSystem("posix", (operation, path) -> seen.add(operation)).path(folder);
        for (FrozenGroup group : List.of(GROUP, FrozenGroup.REBORN)) {
            try (FileDisk disk = new FileDisk(watched)) {
                assertThatThrownBy(() -> group.open(group == GROUP ? 0 : 1, disk))
                        .hasMessageContainingAll("belongs to p1 of 'votes'", "keep the journal");
            }
        }

        assertThat(seen).containsOnly(Operation.OPEN);
        assertThat(file).hasBinaryContent(old);
    }

    @Test
    void a_directory_that_cannot_be_opened_is_an_error_only_where_directories_can_be() {
        List<Operation> seen = new ArrayList<>();
        FaultyFileSystem.Watcher refusing = (operation, path) -> {
            if (Files.isDirectory(path)) {
                throw new AccessDeniedException(path.toString());
            }
            seen.add(operation);
        };

        assertThat(migrates("dos", refusing)).isTrue();
        assertThat(seen).endsWith(Operation.SYNC, Operation.MOVE, Operation.DELETE, Operation.SYNC);
        try (FileDisk disk = new FileDisk(new FaultyFileSystem("dos", refusing).path(root.resolve("new/p0")))) {
            assertThat(GROUP.open(0, disk).keep()).isTrue();
        }
        assertThat(root.resolve("new/p0/journal")).isNotEmptyFile();
        assertThatThrownBy(() -> migrates("posix", refusing))
                .hasMessageContaining("cannot be written: no permission for " + folder);
    }

    @Test
    void a_failed_sync_of_a_directory_is_an_error_on_any_system() {
        assertThat(migrates("dos", (operation, path) -> {
                    if (operation == Operation.SYNC && path.equals(folder)) {
                        throw new IOException("the power failed");
                    }
                }))
                .isFalse();
    }
}
