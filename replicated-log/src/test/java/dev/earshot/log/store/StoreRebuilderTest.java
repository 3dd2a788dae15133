package dev.earshot.log.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A crash at each step of a restore or recovery. */
class StoreRebuilderTest {
    private final Map<Integer, SimulatedVolume> archives = new TreeMap<>();
    private SimulatedVolume volume = new SimulatedVolume(0);

    private StoreRebuilder rewrite() {
        return new StoreRebuilder(volume, "p0", Samples.IDENTITY, () -> 99);
    }

    private static List<StoreRebuilder.Image> images(Map<String, Long> slots) {
        return new TreeMap<>(slots)
                .entrySet().stream()
                        .map(it -> new StoreRebuilder.Image(it.getKey(), it.getValue(), out -> out.write(7)))
                        .toList();
    }

    private int recover() throws IOException {
        return rewrite()
                .recover(
                        number -> archives.computeIfAbsent(number, SimulatedVolume::new),
                        old -> images(old.slots(List.of())));
    }

    private static StoreInspection assertWhole(SimulatedVolume folder) throws IOException {
        folder.lock();
        try (folder) {
            StoreInspection survey = new StoreInspection(folder);
            assertThat(survey.problems()).isEmpty();
            assertThat(survey.slots(List.of())).isEqualTo(Map.of("a", 3L, "b", 1L));
            return survey;
        }
    }

    /** Cuts the power after the action, and says whether that was completed. */
    private boolean completes(SnapshotStore.Action action) {
        try {
            action.run();
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            Stream.concat(Stream.of(volume), archives.values().stream()).forEach(each -> {
                each.crash();
                each.heal();
            });
        }
    }

    /** The disk number that a member would start with, or 0 if it is told to repeat the command. */
    private long disk(String command) {
        try (DiskStore store = Samples.open(volume.copy(true), Samples.SEGMENT)) {
            return store.disk();
        } catch (RefusedException e) {
            assertThat(e)
                    .hasMessage("the log store (simulated) is incomplete, because earshot log " + command
                            + " was interrupted; run it again");
            return 0;
        }
    }

    @Test
    void a_recovery_leaves_the_old_store_or_the_new_one_or_can_be_repeated_and_keeps_the_old_files()
            throws IOException {
        Set<Long> disks = new TreeSet<>();
        for (int seed = 0; seed < 4; seed++) {
            boolean isDone = false;
            for (int step = 0; !isDone; step++) {
                volume = new SimulatedVolume(100L * seed + step);
                try (DiskStore store = Samples.open(volume, Samples.SEGMENT)) {
                    Samples.snapshot(store, "a", 2, 10);
                    Samples.snapshot(store, "b", 1, 10);
                    store.append("a", Samples.chosen(3, 10));
                }
                archives.clear();
                archives.put(1, new SimulatedVolume(step));
                (seed == 0 ? archives.get(1) : volume).failAfter(step);

                isDone = completes(this::recover);

                long disk = disk("recover");
                disks.add(disk);
                assertThat(!isDone || disk == 99).isTrue();
                int kept = disk == 99 ? 1 : recover();
                volume.crash();
                assertThat(assertWhole(volume).entries("a")).isEmpty();
                assertThat(assertWhole(archives.get(kept)).entries("a")).hasSize(1);
            }
        }
        assertThat(disks).containsExactly(0L, 42L, 99L);
    }

    @Test
    void an_interrupted_restore_can_be_repeated() throws IOException {
        SnapshotStore.Action restore = () -> rewrite().restore(images(Map.of("a", 3L, "b", 1L)));
        boolean isDone = false;
        for (int step = 0; !isDone; step++) {
            volume = new SimulatedVolume(step);
            volume.failAfter(step);

            isDone = completes(restore);

            assertThat(disk("restore") == 99 || completes(restore)).isTrue();
            assertWhole(volume);
        }
    }
}
