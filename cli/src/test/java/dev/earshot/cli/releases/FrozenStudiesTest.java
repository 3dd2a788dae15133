package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A study that a release began keeps the round rules that it was made with, whatever the defaults are now. Its file names
 * no rule that it does not need, and the expected runs are those that the release added.
 */
class FrozenStudiesTest {
    @TempDir
    Path folder;

    private static Path frozen(FrozenRelease release, String study, String path) {
        return release.file("studies/" + study + "/" + path);
    }

    private CommandResult extend(FrozenRelease release, String study) {
        return CommandResult.in(
                folder,
                "experiment",
                frozen(release, study, "experiment.yaml"),
                "--set=repetitions=4",
                "--out=begun",
                "--classpath",
                release.file("classes.jar"));
    }

    /** A study names its delay files relative to the current folder. */
    private void copyDelayFiles(FrozenRelease release, String study) throws IOException {
        if (Files.isDirectory(frozen(release, study, "delays"))) {
            release.copy("studies/" + study + "/delays", folder);
        }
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

    /** The release, the study and its exit code. Under the rules of 0.5.0, the study split decides nothing. */
    static Stream<Arguments> studies() {
        return Stream.of(
                        Stream.of(Arguments.of(FrozenRelease.SIXTH, "split", 2)),
                        Stream.of("lossy", "adaptive", "synchronous", "models")
                                .map(study -> Arguments.of(FrozenRelease.SIXTH, study, 0)),
                        Stream.of(
                                        "split",
                                        "lossy",
                                        "adaptive",
                                        "synchronous",
                                        "waiting",
                                        "overload",
                                        "liars",
                                        "own",
                                        "catalogue")
                                .map(study -> Arguments.of(FrozenRelease.SEVENTH, study, 0)),
                        Stream.of("outage", "told").map(study -> Arguments.of(FrozenRelease.EIGHTH, study, 0)),
                        Stream.of("outage", "saturated", "warm-up", "measured")
                                .map(study -> Arguments.of(FrozenRelease.NINTH, study, 0)))
                .flatMap(studies -> studies);
    }

    @ParameterizedTest
    @CsvSource({"SIXTH, 2", "SEVENTH, 0"})
    void a_study_on_uneven_delays_keeps_the_rules_of_its_release(FrozenRelease release, int exit) throws IOException {
        assertFolderIsExtended(release, "split", exit);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("studies")
    void a_folder_is_extended_by_the_runs_that_its_release_gave(FrozenRelease release, String study, int exit)
            throws IOException {
        assertFolderIsExtended(release, study, exit);
    }

    private void assertFolderIsExtended(FrozenRelease release, String study, int exit) throws IOException {
        release.copy("studies/" + study + "/begun", folder);
        copyDelayFiles(release, study);

        CommandResult extended = extend(release, study);

        assertThat(extended.exit()).as(extended.out() + extended.err()).isEqualTo(exit);
        assertHasRuns(frozen(release, study, "extended.csv"));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("studies")
    void shards_merge_to_a_folder_that_is_extended_likewise(FrozenRelease release, String study, int exit)
            throws IOException {
        copyDelayFiles(release, study);

        CommandResult merged = CommandResult.in(
                folder,
                "merge",
                frozen(release, study, "shards"),
                "--out=begun",
                "--classpath",
                release.file("classes.jar"));

        assertThat(merged.exit()).as(merged.out() + merged.err()).isEqualTo(exit);
        assertHasRuns(frozen(release, study, "begun/runs.csv"));

        CommandResult extended = extend(release, study);

        assertThat(extended.exit()).as(extended.out() + extended.err()).isEqualTo(exit);
        assertHasRuns(frozen(release, study, "extended.csv"));
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(from = "SIXTH")
    void a_study_that_was_killed_ends_with_the_runs_that_its_release_gave(FrozenRelease release) throws IOException {
        release.copy("studies/interrupted/begun", folder);

        CommandResult resumed = extend(release, "interrupted");

        assertThat(resumed.exit()).as(resumed.out() + resumed.err()).isZero();
        assertHasRuns(frozen(release, "interrupted", "extended.csv"));
    }

    private CommandResult reopen(FrozenRelease release, String study, String delays) throws IOException {
        release.copy("studies/" + study + "/begun", folder);
        release.copy("studies/" + study + "/" + delays, folder);
        return CommandResult.in(folder, "experiment", frozen(release, study, "experiment.yaml"), "--out=begun");
    }

    @Test
    void a_study_whose_delay_file_has_several_metrics_opens_and_goes_on() throws IOException {
        Path stored = frozen(FrozenRelease.SIXTH, "metrics", "begun/runs.csv");

        CommandResult reopened = reopen(FrozenRelease.SIXTH, "metrics", "m.csv");

        assertThat(reopened.exit()).as(reopened.err()).isZero();
        assertHasRuns(stored);

        Path file = frozen(FrozenRelease.SIXTH, "metrics", "experiment.yaml");
        CommandResult continued = CommandResult.in(folder, "experiment", file, "--out=begun", "--set=repetitions=8");
        assertThat(continued.out()).contains("RESULT runs=8 ");
        assertThat(continued.err()).contains("4 to 9 ms; read as before 0.6.0");
        assertThat(CommandResult.in(folder, "experiment", file, "--out=begun", "--set=rules=0.5")
                        .exit())
                .isZero();
        assertThat(CommandResult.in(folder, "experiment", file, "--out=new").err())
                .contains("mixes the metrics");
    }

    @Tag("medium")
    @Test
    void a_folder_with_delay_files_that_its_release_misread_goes_on_with_that_reading() throws IOException {
        for (String file : List.of("mixed.csv", "pings.txt", "upper.csv", "units.csv")) {
            FrozenRelease.SIXTH.copy("shards/misread/" + file, folder);
        }
        CommandResult.in(folder, "merge", FrozenRelease.SIXTH.file("shards/misread"), "--out=begun");

        CommandResult reopened = CommandResult.in(
                folder,
                "experiment",
                "--out=begun",
                "--set=catch-up=swift",
                "--set=protocol=LastVoting",
                "--set=delay=measured(mixed.csv, ms),measured(pings.txt),matrix(upper.csv, ms),measured(units.csv, ms)",
                "--set=timeout=5s",
                "--set=rows=instances",
                "--set=repetitions=2");

        assertThat(reopened.exit()).as(reopened.err()).isZero();
        assertHasRuns(FrozenRelease.SIXTH.file("shards/misread/runs.csv"));
    }

    @Test
    void a_study_keeps_a_delay_file_that_its_release_did_not_doubt() throws IOException {
        CommandResult reopened = reopen(FrozenRelease.SEVENTH, "counts", "buckets.txt");

        assertThat(reopened.exit()).as(reopened.err()).isZero();
        assertHasRuns(frozen(FrozenRelease.SEVENTH, "counts", "begun/runs.csv"));
        assertThat(CommandResult.in(
                                folder,
                                "experiment",
                                frozen(FrozenRelease.SEVENTH, "counts", "experiment.yaml"),
                                "--out=new")
                        .err())
                .contains("may be a histogram");
    }
}
