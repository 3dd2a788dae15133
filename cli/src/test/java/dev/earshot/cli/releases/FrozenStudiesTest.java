package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A study that a release began is reported with the runs that it has, keeps them, and gets no further ones. */
class FrozenStudiesTest {
    private static final String NO_MORE = "only the Earshot that made the runs adds to them";
    private static final String CHANGED = "the rules 0.8 act differently since 0.11.0";
    private static final String REMOVED = "the rules default@0.10 were removed in 0.11.0; use default";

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

    static Stream<Arguments> studiesUnderRemovedRules() {
        return Stream.of(
                        Stream.of("split", "lossy", "adaptive", "synchronous", "models")
                                .map(study -> Arguments.of(FrozenRelease.SIXTH, study)),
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
                                .map(study -> Arguments.of(FrozenRelease.SEVENTH, study)),
                        Stream.of("outage", "told").map(study -> Arguments.of(FrozenRelease.EIGHTH, study)),
                        Stream.of(Arguments.of(FrozenRelease.NINTH, "warm-up")))
                .flatMap(studies -> studies);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("studiesUnderRemovedRules")
    void shards_under_removed_rules_merge_whole_and_the_folder_is_reported_but_not_extended(
            FrozenRelease release, String study) throws IOException {
        merge(release, study);

        assertIsOnlyReported(release, study);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("studiesUnderRemovedRules")
    void so_is_a_folder_under_removed_rules(FrozenRelease release, String study) throws IOException {
        release.copy("studies/" + study + "/begun", folder);
        copyDelayFiles(release, study);

        assertIsOnlyReported(release, study);
    }

    private void assertIsOnlyReported(FrozenRelease release, String study) throws IOException {
        CommandResult reported = extend(release, study);

        assertThat(reported.exit()).as(reported.out() + reported.err()).isEqualTo(2);
        assertThat(reported.out()).contains(NO_MORE, "RESULT runs=");
        assertHasRuns(frozen(release, study, "begun/runs.csv"));
    }

    private void merge(FrozenRelease release, String study) throws IOException {
        copyDelayFiles(release, study);

        CommandResult merged = CommandResult.in(
                folder,
                "merge",
                frozen(release, study, "shards"),
                "--out=begun",
                "--classpath",
                release.file("classes.jar"));

        // under the rules of 0.5.0, the study split decides nothing
        assertThat(merged.exit())
                .as(merged.out() + merged.err())
                .isEqualTo(release == FrozenRelease.SIXTH && study.equals("split") ? 2 : 0);
        assertHasRuns(frozen(release, study, "begun/runs.csv"));
    }

    static Stream<Arguments> recentStudies() {
        return Stream.concat(
                Stream.of("outage", "saturated", "measured").map(study -> Arguments.of(FrozenRelease.NINTH, study)),
                Stream.of("crash", "own", "until", "measures")
                        .map(study -> Arguments.of(FrozenRelease.ELEVENTH, study)));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("recentStudies")
    void a_folder_of_a_recent_release_gets_no_new_run(FrozenRelease release, String study) throws IOException {
        Path copy = release.copy("studies/" + study, folder);

        CommandResult more = CommandResult.in(
                copy,
                "experiment",
                "experiment.yaml",
                "--out=begun",
                "--set=until=mean within 1%",
                "--set=repetitions=99");

        assertThat(more.exit()).as(more.out() + more.err()).isEqualTo(2);
        assertThat(more.out()).contains(NO_MORE, "RESULT runs=");
        assertKeepsItsRows(release, study, copy);
    }

    private static void assertKeepsItsRows(FrozenRelease release, String study, Path copy) {
        for (String file : List.of("begun/runs.csv", "begun/experiment.txt")) {
            assertThat(copy.resolve(file)).hasSameBinaryContentAs(frozen(release, study, file));
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"crash", "own", "until"})
    void a_study_under_the_former_default_shows_its_stored_figures(String study) throws IOException {
        Path copy = FrozenRelease.ELEVENTH.copy("studies/" + study, folder);

        CommandResult shown = CommandResult.in(copy, "experiment", "experiment.yaml", "--out=begun");

        assertThat(shown.exit()).as(shown.out() + shown.err()).isZero();
        assertThat(shown.out()).contains("rules: default@0.10");
        assertKeepsItsRows(FrozenRelease.ELEVENTH, study, copy);
        assertThat(cells(copy.resolve("begun")))
                .isNotEmpty()
                .isEqualTo(cells(frozen(FrozenRelease.ELEVENTH, study, "begun")));
    }

    private static JsonNode cells(Path study) throws IOException {
        return new ObjectMapper()
                .readTree(study.resolve("summary.json").toFile())
                .findValue("cells");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"outage", "saturated", "measured"})
    void shards_under_rules_that_have_changed_merge_whole_and_get_no_new_run(String study) throws IOException {
        merge(FrozenRelease.NINTH, study);

        assertThat(extend(FrozenRelease.NINTH, study).out()).contains(NO_MORE);
        assertHasRuns(frozen(FrozenRelease.NINTH, study, "begun/runs.csv"));
    }

    @Test
    void the_copy_of_a_study_is_not_repeated_under_rules_that_have_changed() throws IOException {
        Path older = FrozenRelease.TENTH.copy("studies/own/begun/repeat", Files.createDirectory(folder.resolve("a")));
        Path newer = FrozenRelease.ELEVENTH.copy("studies/own/begun/repeat", folder);

        for (Path copy : List.of(older, newer)) {
            Files.writeString(copy.resolve("delays.csv"), "one way\n" + Files.readString(copy.resolve("delays.csv")));
        }

        // the commands of their scripts
        CommandResult first = CommandResult.in(older, "experiment", "experiment.yaml", "--out=again");
        CommandResult second =
                CommandResult.in(newer, "experiment", "experiment.yaml", "--set=rules=default@0.10", "--out=again");

        assertThat(first.err())
                .isEqualTo("error: the study cannot be repeated, so use the release that run.sh names, or measure anew"
                        + " with --set rules=default: " + CHANGED + "\n");
        assertThat(second.err()).contains(REMOVED);
        assertThat(List.of(first.exit(), second.exit())).containsOnly(3);
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(from = "NINTH")
    void a_study_that_was_killed_under_rules_that_have_changed_reports_what_it_has(FrozenRelease release)
            throws IOException {
        release.copy("studies/interrupted/begun", folder);

        CommandResult reported = extend(release, "interrupted");

        assertThat(reported.exit()).as(reported.out() + reported.err()).isEqualTo(2);
        assertThat(reported.out()).contains(NO_MORE, "RESULT runs=");
        assertThat(folder.resolve("begun/runs.log"))
                .hasSameBinaryContentAs(frozen(release, "interrupted", "begun/runs.log"));
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(from = "SIXTH", to = "EIGHTH")
    void one_that_was_killed_under_removed_rules_reports_what_it_has(FrozenRelease release) throws IOException {
        release.copy("studies/interrupted/begun", folder);

        CommandResult reported = extend(release, "interrupted");

        assertThat(reported.exit()).as(reported.out() + reported.err()).isEqualTo(2);
        assertThat(reported.out()).contains(NO_MORE, "RESULT runs=");
        assertThat(folder.resolve("begun/runs.log"))
                .hasSameBinaryContentAs(frozen(release, "interrupted", "begun/runs.log"));
    }

    @Test
    void a_comparison_names_the_releases_if_they_differ() {
        Path older = frozen(FrozenRelease.NINTH, "outage", "begun");
        CommandResult.in(
                folder,
                "experiment",
                frozen(FrozenRelease.NINTH, "outage", "experiment.yaml"),
                "--set=rules=0.8",
                "--set=warm-up=0",
                "--out=new");

        assertThat(CommandResult.in(folder, "experiment", "compare", older, "new", "--ignore=warm-up")
                        .err())
                .contains("those of Earshot 0.8.0 and ");
        assertThat(CommandResult.in(folder, "experiment", "compare", older, older)
                        .err())
                .isEmpty();
    }

    private CommandResult reopen(FrozenRelease release, String study, String delays) throws IOException {
        release.copy("studies/" + study + "/begun", folder);
        release.copy("studies/" + study + "/" + delays, folder);
        return CommandResult.in(folder, "experiment", frozen(release, study, "experiment.yaml"), "--out=begun");
    }

    @Test
    void a_study_whose_delay_file_has_several_metrics_opens() throws IOException {
        Path stored = frozen(FrozenRelease.SIXTH, "metrics", "begun/runs.csv");

        CommandResult reopened = reopen(FrozenRelease.SIXTH, "metrics", "m.csv");

        assertThat(reopened.exit()).as(reopened.err()).isZero();
        assertHasRuns(stored);

        Path file = frozen(FrozenRelease.SIXTH, "metrics", "experiment.yaml");
        assertThat(CommandResult.in(folder, "experiment", file, "--out=new").err())
                .contains("mixes the metrics");
    }

    @Tag("medium")
    @Test
    void a_folder_with_delay_files_that_its_release_misread_keeps_its_runs() throws IOException {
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

        assertThat(reopened.out()).contains(NO_MORE, "RESULT runs=8 ");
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
                .contains("a histogram also needs 'weights NAME'");
    }
}
