package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A study that 0.5.0 began keeps the round rules that it was made with, whatever the defaults are now. Its file names
 * no rule that it does not need, and the expected runs are those that 0.5.0 added.
 */
class FrozenStudiesTest {
    @TempDir
    Path folder;

    private static Path frozen(String study, String path) {
        return Release.SIXTH.file("studies/" + study + "/" + path);
    }

    private Answered extend(String study) {
        return Answered.in(
                folder,
                "experiment",
                frozen(study, "experiment.yaml"),
                "--set=repetitions=4",
                "--out=begun",
                "--classpath",
                Release.SIXTH.file("classes.jar"));
    }

    /** A later release may add columns at the end. */
    private void assertHasRuns(Path released) throws IOException {
        List<String> expected = Files.readAllLines(released);
        List<String> rows = Files.readAllLines(folder.resolve("begun/runs.csv"));

        assertThat(rows).hasSameSizeAs(expected);
        for (int row = 0; row < rows.size(); row++) {
            assertThat(rows.get(row) + ",").as("row %d", row).startsWith(expected.get(row) + ",");
        }
    }

    /** In the study split, OneThirdRule decides nothing, which is exit code 2. */
    @ParameterizedTest
    @CsvSource({"split, 2", "lossy, 0", "adaptive, 0", "synchronous, 0", "models, 0"})
    void a_folder_is_extended_by_the_runs_that_its_release_gave(String study, int exit) throws IOException {
        Release.SIXTH.copy("studies/" + study + "/begun", folder);

        Answered extended = extend(study);

        assertThat(extended.exit()).as(extended.out() + extended.err()).isEqualTo(exit);
        assertHasRuns(frozen(study, "extended.csv"));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"split, 2", "lossy, 0", "adaptive, 0", "synchronous, 0", "models, 0"})
    void shards_merge_to_a_folder_that_is_extended_likewise(String study, int exit) throws IOException {
        Answered merged = Answered.in(
                folder,
                "merge",
                frozen(study, "shards"),
                "--out=begun",
                "--classpath",
                Release.SIXTH.file("classes.jar"));

        assertThat(merged.exit()).as(merged.out() + merged.err()).isEqualTo(exit);
        assertHasRuns(frozen(study, "begun/runs.csv"));

        Answered extended = extend(study);

        assertThat(extended.exit()).as(extended.out() + extended.err()).isEqualTo(exit);
        assertHasRuns(frozen(study, "extended.csv"));
    }

    @Tag("medium")
    @Test
    void a_study_that_was_killed_ends_with_the_runs_that_its_release_gave() throws IOException {
        Release.SIXTH.copy("studies/interrupted/begun", folder);

        Answered resumed = extend("interrupted");

        assertThat(resumed.exit()).as(resumed.out() + resumed.err()).isZero();
        assertHasRuns(frozen("interrupted", "extended.csv"));
    }
}
