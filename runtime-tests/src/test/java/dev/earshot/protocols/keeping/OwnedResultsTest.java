package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A caller may change the result that it gets. */
@Timeout(600)
class OwnedResultsTest {
    @TempDir
    Path folder;

    record Batch(int id, Set<Integer> commands) {}

    private static Batch batch() {
        return new Batch(1, new TreeSet<>(List.of(7, 8)));
    }

    @Test
    void members_report_the_same_decision_although_two_callers_drain_theirs() throws IOException {
        try (var group = new FolderGroup<>(folder, 3, LastVoting<Batch>::new, Batch.class).startAll()) {
            group.cutOff.add(2);
            var early = List.of(group.get(0).propose(1, batch()), group.get(1).propose(1, batch()));
            early.forEach(it -> it.toCompletableFuture().join().commands().clear());
            group.cutOff.clear();

            assertThat(group.get(0).read(1).toCompletableFuture().join()).isEqualTo(Optional.of(batch()));
            assertThat(group.get(2).propose(1, batch()).toCompletableFuture().join())
                    .isEqualTo(batch());
        }
    }
}
