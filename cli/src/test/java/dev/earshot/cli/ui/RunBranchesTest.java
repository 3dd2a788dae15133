package dev.earshot.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.cli.ui.RunBranches.Branch;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunBranchesTest {
    private final RunBranches branches = new RunBranches();

    private static ScheduleDraft draft(int input) {
        return new ScheduleDraft(
                "A", Map.of(), List.of(Integer.toString(input)), List.of(), List.of(), List.of(), null);
    }

    @Test
    void an_edit_after_undo_replaces_what_redo_had() {
        Branch branch = branches.add("a", draft(0));
        branch.edit(draft(1));
        branch.edit(draft(2));
        branch.edit(draft(2));

        branches.undo(1);
        assertThat(branch.draft()).isEqualTo(draft(1));
        branches.redo(1);
        assertThat(branch.draft()).isEqualTo(draft(2));
        branches.undo(1);
        branches.undo(1);
        branch.edit(draft(3));
        branches.redo(1);
        assertThat(branch.draft()).isEqualTo(draft(3));
        branches.undo(1);
        assertThat(branch.draft()).isEqualTo(draft(0));
    }

    @Test
    void the_last_500_edits_can_be_undone() {
        Branch branch = branches.add("a", draft(0));
        IntStream.rangeClosed(1, 600).forEach(i -> branch.edit(draft(i)));

        IntStream.range(0, 1000).forEach(i -> branches.undo(1));

        assertThat(branch.draft()).isEqualTo(draft(100));
    }

    @Test
    void a_run_opens_again_only_if_its_branch_was_edited() {
        Branch first = branches.open("a", draft(0));
        assertThat(branches.open("a", draft(0))).isSameAs(first);

        first.edit(draft(1));

        assertThat(branches.open("a", draft(0))).isNotSameAs(first);
    }

    @Test
    void no_branch_is_dropped_to_make_room() {
        IntStream.range(0, 50).forEach(i -> branches.add("a", draft(i)));

        assertThatThrownBy(() -> branches.add("a", draft(0)))
                .hasMessage("50 branches are open, which is the limit; close one");
        branches.close(7);
        assertThat(branches.add("a", draft(0)).id).isEqualTo(51);
    }

    @Test
    void a_closed_branch_comes_back_with_its_history_however_often_it_was_closed() {
        Branch older = branches.add("a", draft(0));
        older.edit(draft(1));
        Branch newer = branches.add("b", draft(2));

        branches.close(older.id);
        branches.close(older.id);

        assertThat(branches.has(newer.id)).isTrue();
        assertThat(branches.closedJson()).hasSize(1);
        branches.undo(branches.reopen(older.id).id);
        assertThat(branches.get(older.id).draft()).isEqualTo(draft(0));
        assertThat(branches.closedJson()).isEmpty();
    }

    @Test
    void the_last_50_closed_branches_can_be_reopened_while_there_is_room() {
        IntStream.range(0, 51).forEach(i -> branches.close(branches.add("a", draft(i)).id));
        IntStream.range(0, 49).forEach(i -> branches.add("a", draft(i)));

        assertThatThrownBy(() -> branches.reopen(1)).hasMessage("branch 1 is not open; choose another one");
        assertThat(branches.reopen(2).draft()).isEqualTo(draft(1));
        assertThatThrownBy(() -> branches.reopen(3)).hasMessage("50 branches are open, which is the limit; close one");
        assertThat(branches.closed(3)).isPresent();
    }

    @Test
    void undo_takes_back_edits_and_closings_in_their_order() {
        Branch older = branches.add("a", draft(0));
        Branch newer = branches.add("b", draft(0));
        newer.edit(draft(1));
        branches.close(older.id);
        newer.edit(draft(2));

        assertThat(branches.undo(newer.id)).isEmpty();
        assertThat(branches.undo(newer.id)).contains(older);
        assertThat(newer.draft()).isEqualTo(draft(1));
        assertThat(branches.undo(newer.id)).isEmpty();
        assertThat(newer.draft()).isEqualTo(draft(0));
    }

    @Test
    void redo_closes_a_branch_again_unless_it_was_edited() {
        Branch only = branches.add("a", draft(0));
        branches.close(only.id);
        branches.undo(0);

        branches.redo(only.id);
        assertThat(branches.has(only.id)).isFalse();

        branches.undo(0);
        only.edit(draft(1));
        branches.undo(only.id);
        branches.redo(only.id);
        assertThat(branches.get(only.id).draft()).isEqualTo(draft(1));
    }
}
