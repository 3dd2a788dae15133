package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the workbench remembers is not taken for an answer about another run. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkbenchAnswersTest {
    private static String subject(ServedWorkbench served) throws IOException {
        return served.post("status", "").at("/search/subject").asText();
    }

    @Test
    void a_bad_step_leaves_no_fault_and_a_search_says_if_its_run_was_edited(@TempDir Path folder) throws IOException {
        try (ServedWorkbench served = new ServedWorkbench(folder, "OneThirdRule", "--no-verify")) {
            assertThat(served.post("view", "branch=1&at=20000").path("error").asText())
                    .isEqualTo("at is '20000'; give a whole number from 0 to 10000");
            assertThat(served.post("view", "branch=1").has("error")).isTrue();
            assertThat(served.post("view", "branch=1&at=1").has("fault")).isFalse();

            served.post("search", "branch=1&at=0&aim=decide&label=all&subject=all");
            served.post("cancel", "");
            served.post("edit", "branch=1&at=1&edit=hear&from=0&to=1");
            assertThat(subject(served)).isEqualTo("all");
            served.post("edit", "branch=1&at=0&edit=input&process=0&value=7");
            assertThat(subject(served)).isEqualTo("before the branch was edited, all");
            served.post("undo", "branch=1&at=0");
            assertThat(subject(served)).isEqualTo("all");
        }
    }

    @Test
    void a_typed_round_is_one_of_the_run_and_undo_says_that_it_has_reopened_a_branch(@TempDir Path folder)
            throws IOException {
        try (ServedWorkbench served = new ServedWorkbench(folder, "OneThirdRule", "--no-verify")) {
            served.post("fork", "branch=1&at=0");
            served.post("edit", "branch=2&at=0&edit=add&count=4");
            served.post("edit", "branch=2&at=2&edit=detach");
            assertThat(served.post("view", "branch=2&at=0&round=abc")
                            .path("error")
                            .asText())
                    .isEqualTo("round is 'abc'; give a whole number from 2 to 5");
            assertThat(served.post("view", "branch=2&at=0&round=3")
                            .at("/view/at")
                            .asInt())
                    .isEqualTo(1);

            served.post("close", "branch=1&at=0");
            assertThat(served.post("undo", "branch=2&at=0").path("note").asText())
                    .isEqualTo("branch 1 is open again");
            assertThat(served.post("view", "branch=2&at=0").at("/view/offset").asInt())
                    .isEqualTo(2);
        }
    }
}
