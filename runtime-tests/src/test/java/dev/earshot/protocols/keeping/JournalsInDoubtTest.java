package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.commit.TwoPhaseCommit;
import dev.earshot.protocols.commit.TwoPhaseCommit.Vote;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.toy.ToyCounting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with a lost or copied journal takes part only if that is safe, or its operator says so. */
@Tag("medium")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class JournalsInDoubtTest {
    @TempDir
    Path folder;

    private FolderGroup<Integer, Integer> voting(int n) throws IOException {
        var group = new FolderGroup<>(folder, n, LastVoting<Integer>::new, Integer.class).startAll();
        group.decide(1, 10);
        return group;
    }

    private void replaceByCopy(Path member) throws IOException {
        Path old = Files.move(member, folder.resolve("old-" + member.getFileName()));
        FolderGroup.copy(old, member);
    }

    @Test
    void one_lost_journal_needs_no_operator_if_only_a_majority_decides() throws IOException {
        try (var group = voting(3)) {
            group.stop(1);
            FolderGroup.delete(group.folder(1));
            group.start(1);
            group.awaitReady();
            group.stop(0);

            assertThat(group.decide(1, 11)).containsExactly(10, 10);
            assertThat(group.decide(2, 20)).containsExactly(20, 20);
            assertThat(group.notices).noneMatch(it -> it.contains("operator"));
        }
    }

    @Test
    void a_member_that_may_have_decided_alone_waits_until_the_loss_is_accepted_and_each_time() throws IOException {
        try (var group = new FolderGroup<>(folder, 3, TwoPhaseCommit::new, Integer.class).startAll()) {
            group.cutOff.add(0);
            assertThat(group.get(0).propose(1, Vote.YES).toCompletableFuture().join())
                    .hasToString("ABORT");
            Path answer = group.folder(0).resolve(".accept-loss");

            for (int loss = 0; loss < 2; loss++) {
                group.stop(0);
                FolderGroup.delete(group.folder(0));
                group.notices.clear();
                group.cutOff.clear();
                group.start(0);

                assertThat(group.awaitNotice(0, "operator"))
                        .isEqualTo("p0 has lost its journal, and waits for its operator: TwoPhaseCommit does not claim"
                                + " decidesByMajority(), so a result that was reported may be unknown to the others, and"
                                + " could be decided differently; accept the loss"
                                + " with: touch " + answer);
                assertThat(group.isAdmitted(0)).isFalse();

                Files.createFile(answer);
                group.awaitReady();
                assertThat(answer).doesNotExist();
            }
        }
    }

    /** It has its own output, so its results are not told. */
    static final class Untold extends ToyCounting {
        Untold() {
            super(Place.NOWHERE);
        }

        static final class Claims implements Specification<Untold> {
            @Override
            public void specify(Spec<Untold> spec) {
                spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
                spec.decidesByMajority();
            }
        }
    }

    /** It allows telling, but one teller may lie. */
    static final class Deceived extends ToyCounting {
        Deceived() {
            super(Place.NOWHERE);
        }

        static final class Claims implements Specification<Deceived> {
            @Override
            public void specify(Spec<Deceived> spec) {
                spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
                spec.assume(ValueFaults.onlyFirstLie(p -> 1));
                spec.allowTelling();
                spec.decidesByMajority();
            }
        }
    }

    @Test
    void a_member_that_cannot_learn_its_results_again_waits_until_the_loss_is_accepted() throws IOException {
        assertWaitsForLackOfResults("Untold", Untold::new);
    }

    @Test
    void so_does_one_that_cannot_believe_a_single_peer() throws IOException {
        assertWaitsForLackOfResults("Deceived", Deceived::new);
    }

    private void assertWaitsForLackOfResults(String name, Supplier<ToyCounting> algorithm) throws IOException {
        try (var group = new FolderGroup<>(folder, 3, algorithm, Integer.class).startAll()) {
            group.decide(1, 10);
            group.stop(1);
            FolderGroup.delete(group.folder(1));
            group.start(1);

            assertThat(group.awaitNotice(1, "operator"))
                    .contains(name + " does not accept a result from a single peer, so this member gets none of its"
                            + " results back; accept the loss with: touch ");
            assertThat(group.isAdmitted(1)).isFalse();

            Files.createFile(group.folder(1).resolve(".accept-loss"));
            group.awaitReady();
        }
    }

    @Test
    void two_lost_journals_wait_although_the_third_member_has_restarted() throws IOException {
        try (var group = voting(3)) {
            group.stop(2);
            group.decide(2, 20);
            group.stop(0, 1);
            FolderGroup.delete(group.folder(0));
            FolderGroup.delete(group.folder(1));

            for (int start = 0; start < 2; start++) {
                group.notices.clear();
                group.start(0, 1, 2);

                assertThat(group.awaitNotice(0, "operator")).contains("the journal of p1 is lost or copied too");
                assertThat(group.awaitNotice(1, "operator")).contains("the journal of p0 is lost or copied too");
                assertThat(group.isAdmitted(0) || group.isAdmitted(1)).isFalse();
                group.stop(0, 1, 2);
            }
        }
    }

    @Test
    void a_member_may_be_restarted_while_its_group_is_founded() throws IOException {
        try (var group = new FolderGroup<>(folder, 3, TwoPhaseCommit::new, Integer.class)) {
            group.start(0, 1);
            FolderGroup.await(() -> group.get(0)
                            .status()
                            .toCompletableFuture()
                            .join()
                            .peers()
                            .get(1)
                            .silentMillis()
                    >= 0);
            group.stop(0);
            group.start(0, 2);
            group.awaitReady();

            assertThat(group.decide(1, Vote.NO))
                    .hasSize(3)
                    .allMatch(it -> it.toString().equals("ABORT"));
        }
    }

    @Test
    void an_old_copy_waits_while_its_witness_is_down_and_stops_when_that_is_back() throws IOException {
        try (var group = voting(3)) {
            group.stop(2);
            FolderGroup.copy(group.folder(1), folder.resolve("backup"));
            group.decide(2, 20);
            group.stop(0, 1);
            Files.move(group.folder(1), folder.resolve("latest"));
            FolderGroup.copy(folder.resolve("backup"), group.folder(1));

            group.start(1, 2);
            var held = group.get(1).propose(2, 21).toCompletableFuture();
            var unaware = group.get(2).propose(2, 21).toCompletableFuture();
            assertThat(group.awaitNotice(1, "copy"))
                    .isEqualTo("p1 runs on a copy of its folder, and waits for all others to check that the copy is the"
                            + " latest; if it has not run since the copy was made, confirm that with: touch "
                            + group.folder(1).resolve(".moved"));
            FolderGroup.await(
                    () -> group.get(2).status().toCompletableFuture().join().round() > 4);
            group.start(0);

            assertThat(unaware.join()).isEqualTo(20);
            assertThat(group.get(1)
                            .stopped()
                            .handle((none, why) -> why)
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("the journal of p1 went back");
            assertThat(held).isCompletedExceptionally();
        }
    }

    @Test
    void a_moved_member_waits_once_for_its_peers() throws IOException {
        try (var group = voting(3)) {
            group.stop(1);
            replaceByCopy(group.folder(1));
            group.start(1);

            assertThat(group.decide(2, 20)).containsExactly(20, 20, 20);

            group.stop(0, 1);
            group.start(1);
            assertThat(group.decide(3, 30)).containsExactly(30, 30);
        }
    }

    @Test
    void a_group_of_copies_waits_until_all_but_one_are_confirmed() throws IOException {
        try (var group = voting(3)) {
            group.stop(0, 1, 2);
            for (int p = 0; p < 3; p++) {
                replaceByCopy(group.folder(p));
            }
            group.start(0, 1, 2);
            group.awaitNotice(0, "is lost or copied too");
            assertThat(group.isAdmitted(0)).isFalse();

            Files.createFile(group.folder(0).resolve(".moved"));
            Files.createFile(group.folder(1).resolve(".moved"));

            assertThat(group.decide(1, 11)).containsExactly(10, 10, 10);
            assertThat(group.folder(0).resolve(".moved")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal", "*"})
    void files_that_are_restored_over_the_present_ones_are_a_copy(String restored) throws IOException {
        try (var group = voting(1)) {
            group.stop(0);
            Path backup = folder.resolve("backup");
            FolderGroup.copy(group.folder(0), backup);
            group.startAll();
            group.decide(2, 20);
            group.stop(0);
            try (var files = Files.newDirectoryStream(backup, restored)) {
                for (Path file : files) {
                    Files.write(group.folder(0).resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
            group.start(0);

            assertThat(group.awaitNotice(0, "operator")).contains("runs on a copy");
            assertThat(group.isAdmitted(0)).isFalse();
        }
    }

    @Test
    void an_answer_from_before_the_start_does_not_count() throws IOException {
        try (var group = voting(1)) {
            group.stop(0);
            Files.createFile(group.folder(0).resolve(".moved"));
            replaceByCopy(group.folder(0));
            group.start(0);

            assertThat(group.awaitNotice(0, "operator")).contains("runs on a copy");
            assertThat(group.isAdmitted(0)).isFalse();

            Files.createFile(group.folder(0).resolve(".moved"));
            assertThat(group.decide(1, 11)).containsExactly(10);
            group.awaitNotice(0, "its journal is accepted");
        }
    }

    @Test
    void a_renamed_folder_is_no_copy() throws IOException {
        try (var group = voting(1)) {
            group.stop(0);
            Files.move(folder.resolve("journal"), folder.resolve("data"));
            group.configure("journal = data");
            group.startAll();

            assertThat(group.decide(1, 11)).containsExactly(10);
        }
    }
}
