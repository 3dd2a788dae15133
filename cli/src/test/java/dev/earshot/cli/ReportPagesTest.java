package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The reports show all their tables and code on a phone, a tablet and a monitor, in a real browser. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReportPagesTest {
    private static final String STUDY = """
            protocol: LastVoting
            n: [3, 5]
            delay: exponential(1ms, mean 4ms)
            loss: [0, 0.1, 0.2]
            timeout: [8ms, 10ms, 14ms, 20ms, 30ms, 50ms, "adaptive(1ms, 1s)"]
            repetitions: 5
            rules: plain
            warm-up: none
            """;

    private static Browser browser;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path shared) throws IOException {
        browser = new Browser(shared);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    private List<String> clipped(String page) throws IOException {
        List<String> found = new ArrayList<>();
        browser.open(folder.resolve(page).toUri().toString());
        for (int width : List.of(390, 768, 1920)) {
            browser.resize(width);
            browser.clipped("body").forEach(line -> found.add(width + " px, " + line));
        }
        return found;
    }

    @Test
    void the_report_of_a_verification_is_whole_at_every_width() throws IOException {
        Tutorial.compiled(folder, "MajorityVote");
        Tutorial.compiled(folder, "Window");
        Tutorial.compiled(folder, "LeaderVote", "in.isMajority\\(\\)\\) \\{", "in.size() > 0) {");
        Tutorial.compiled(folder, "TwoThirdsVote", "(?s)spec\\.termination\\(.*?;", "");
        String options = " --classpath classes --format html --out out";
        Ran.deriving(folder, ("verify MajorityVote Window LeaderVote TwoThirdsVote" + options).split(" "));

        assertThat(clipped("out/earshot.html")).isEmpty();
        assertThat(browser.text("body"))
                .contains(
                        "Algorithms",
                        "After round",
                        "import dev.earshot.specs.heardof.PerRound;",
                        "spec.termination(",
                        "Effort");
    }

    @Test
    void the_report_of_a_study_is_whole_at_every_width_and_has_tables_on_a_monitor() throws IOException {
        Files.writeString(folder.resolve("study.yaml"), STUDY);
        Ran.in(folder, "experiment", "study.yaml", "--out", "out");

        assertThat(clipped("out/report.html")).isEmpty();
        assertThat(browser.text("body")).contains("Figures", "forwarded", "One run to look at");
        assertThat(browser.script("return [...document.querySelectorAll('tr')]"
                        + ".filter(row => getComputedStyle(row).display !== 'table-row').length"))
                .as("the rows that are cards")
                .isEqualTo(0L);
    }

    @Test
    void the_page_of_a_run_is_whole_at_every_width() throws IOException {
        Ran.in(folder, "simulate LastVoting --n 7 --record run.json".split(" "));
        Ran.in(folder, "replay run.json --page run.html".split(" "));

        assertThat(clipped("run.html")).isEmpty();
        assertThat(browser.text("body")).contains("heard of");
    }

    @Test
    void a_table_and_a_line_of_code_that_are_too_wide_are_noticed() throws IOException {
        Files.writeString(folder.resolve("wide.html"), """
                <div style="overflow: auto"><table style="width: 800px"><tr><td>cell</td></tr></table></div>
                <pre style="overflow: auto; font-size: 10px">%s</pre>
                """.formatted("x".repeat(80)));

        assertThat(clipped("wide.html"))
                .containsExactly(
                        "390 px, clipped: cell", "390 px, clipped: " + "x".repeat(40), "768 px, clipped: cell");
    }
}
