package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Toys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A study that gains values runs only these, and ends with the files of a fresh study. */
class GrowingStudyTest {
    private static final String STUDY =
            "protocol: ToyLastVoting\ndelay: uniform(1ms, 9ms)\nloss: 0.1\nrepetitions: 3\n";
    private static final String FIRST = "timeout: [20ms, 40ms]";

    @TempDir
    Path folder;

    /** The timeout of each run that is made, or repeated as a check. */
    private List<String> run(String keys, String out) throws InterruptedException {
        List<String> made = new ArrayList<>();
        ExperimentRunner.run(
                Toys.read(STUDY + keys.replace("; ", "\n")),
                folder.resolve(out),
                1,
                (done, all, earlier) -> {},
                (setting, seed) -> {
                    made.add(setting.texts().get(Key.TIMEOUT));
                    return ExperimentRunner.simulated(setting, seed);
                });
        return made;
    }

    private void assertIsAsFresh(String keys) throws InterruptedException {
        run(keys, "fresh");
        for (String file : List.of(Rows.FILE, ResultFolder.IDENTITY)) {
            assertThat(folder.resolve("grown").resolve(file))
                    .hasSameBinaryContentAs(folder.resolve("fresh").resolve(file));
        }
    }

    @Test
    void only_the_new_value_is_run() throws InterruptedException {
        run(FIRST, "grown");

        assertThat(run("timeout: [10ms, 20ms, 40ms]", "grown")).containsExactly("20ms", "40ms", "10ms", "10ms", "10ms");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout: [40ms, 30ms, 20ms]",
                "timeout: [20ms, 40ms]; n: [5, 3]",
                "timeout: [20ms, 40ms]; journal: [1ms, none]; warm-up: [2, none]",
                "timeout: [20ms, 'backoff(5ms, factor {2, 3}, 1s)', 40ms]"
            })
    void the_files_are_those_of_a_fresh_study(String keys) throws InterruptedException {
        run(FIRST, "grown");

        run(keys, "grown");

        assertIsAsFresh(keys);
    }

    @Test
    void the_runs_of_an_interrupted_study_are_kept() throws InterruptedException {
        assertThatThrownBy(() -> ExperimentRunner.run(
                        Toys.read(STUDY + FIRST), folder.resolve("grown"), 1, (done, all, earlier) -> {
                            if (done == 4) {
                                throw new IllegalStateException("interrupted");
                            }
                        }))
                .hasMessage("interrupted");
        String keys = "timeout: [10ms, 20ms, 40ms]; journal: [1ms, none]";

        assertThat(run(keys, "grown"))
                .as("18 runs, of which 4 are there and 2 are checked")
                .hasSize(16);
        assertIsAsFresh(keys);
    }

    @Test
    void a_study_that_would_lose_runs_is_refused_and_changes_nothing() throws Exception {
        run(FIRST, "grown");

        assertThatThrownBy(() -> run("timeout: [20ms, 30ms]", "grown"))
                .hasMessageContaining("has runs with timeout: 40ms, a value that this study lacks");
        assertThatThrownBy(() -> run(FIRST + "; seed: 1", "grown")).hasMessageContaining("there 'seed: 0'");
        assertThatThrownBy(() -> run(FIRST + "; engine: [simulated, akka]", "grown"))
                .hasMessageContaining("another study");
        assertIsAsFresh(FIRST);
    }

    @Test
    void runs_that_a_spreadsheet_has_made_unreadable_are_not_overwritten() throws Exception {
        run(FIRST, "grown");
        Path runs = folder.resolve("grown").resolve(Rows.FILE);
        String saved = Files.readString(runs).replace(',', ';');
        Files.writeString(runs, saved);

        assertThatThrownBy(() -> run(FIRST, "grown")).hasMessageContaining("has a runs.csv that has no column cell");
        assertThat(runs).hasContent(saved);
    }
}
