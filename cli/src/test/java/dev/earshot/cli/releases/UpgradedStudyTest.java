package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a study of 0.9.0 that is asked for more than it has stored, where its runs come out differently. */
@Tag("medium")
class UpgradedStudyTest {
    private static final String CANNOT_GO_ON = "undecided: this Earshot cannot go on with them, so finish with the"
            + " release that made them, or use --replace: ";

    private static AlteredEarshot altered;

    @TempDir
    Path folder;

    private Path study;

    @BeforeAll
    static void alter(@TempDir Path classes) throws IOException {
        altered = AlteredEarshot.withOtherFaults(classes);
    }

    @AfterAll
    static void close() throws IOException {
        altered.close();
    }

    private void copy(String name) throws IOException {
        study = FrozenRelease.TENTH.copy("studies/" + name, folder);
    }

    private static Object[] command(String... options) {
        return Stream.concat(Stream.of("experiment", "experiment.yaml", "--out=begun"), Stream.of(options))
                .toArray();
    }

    private CommandResult reopen(String... options) throws ReflectiveOperationException {
        return altered.in(study, command(options));
    }

    private void edit(String file, UnaryOperator<String> change) throws IOException {
        String before = Files.readString(study.resolve(file));
        assertThat(change.apply(before)).isNotEqualTo(before);
        Files.writeString(study.resolve(file), change.apply(before));
    }

    private void assertKeeps(String... files) {
        for (String file : files) {
            assertThat(study.resolve("begun/" + file))
                    .hasSameBinaryContentAs(
                            FrozenRelease.TENTH.file("studies/" + study.getFileName() + "/begun/" + file));
        }
    }

    private String picture() throws IOException {
        String page = Files.readString(study.resolve("begun/report.html"));
        int start = page.indexOf("<h2>One run to look at");
        return page.substring(start, page.indexOf("</figure>", start));
    }

    @Test
    void a_complete_study_keeps_its_picture_and_needs_neither_its_delay_file_nor_its_policy() throws Exception {
        copy("own");
        String picture = picture();

        CommandResult whole = reopen();
        Files.delete(study.resolve("delays.csv"));
        Files.delete(study.resolve("Growing.java"));
        CommandResult bare = reopen();

        assertThat(whole.exit()).as(whole.out()).isZero();
        assertThat(whole.err())
                .isEqualTo("note: the figures are those of the Earshot 0.9.0, which made the runs; --replace measures"
                        + " them anew\n");
        assertThat(bare).isEqualTo(whole);
        assertThat(picture()).isEqualTo(picture);
        assertKeeps("runs.csv", "instances.csv", "experiment.txt", "repeat/run.sh", "repeat/Growing.java");
    }

    @Test
    void more_runs_are_not_mixed_in_and_the_stored_ones_are_reported() throws Exception {
        copy("own");

        CommandResult more = reopen("--set=repetitions=4");

        assertThat(more.out())
                .contains("undecided: the folder lacks runs of this study\n", CANNOT_GO_ON + "run ", "RESULT runs=6 ");
        assertThat(more.exit()).isEqualTo(2);
        assertThat(study.resolve("begun/report.html")).content().contains("the folder lacks runs of this study");
        assertKeeps("runs.csv", "instances.csv", "experiment.txt");
        assertThat(reopen().exit()).isZero();
    }

    @Test
    void they_are_added_where_the_stored_runs_repeat() throws IOException {
        copy("own");

        CommandResult more = CommandResult.in(study, command("--set=repetitions=4"));

        assertThat(more.exit()).as(more.err()).isZero();
        assertThat(study.resolve("begun/runs.csv")).hasSameTextualContentAs(study.resolve("extended.csv"));
    }

    @Test
    void no_value_is_ranked_beside_one_without_runs() throws Exception {
        copy("until");
        assertThat(reopen().out()).contains("lowest mean latency: loss=0");

        CommandResult more = reopen("--set=loss=0.1,0,0.2", "--set=n=4,7");

        assertThat(more.out()).contains("RESULT runs=65 settings=2 ").doesNotContain("lowest");
        assertThat(more.exit()).isEqualTo(2);
        assertThat(study.resolve("begun/report.html")).content().contains("No setting is ranked, since some have no");
        assertKeeps("runs.csv", "experiment.txt");
    }

    @Test
    void a_new_value_that_is_wrong_is_an_error() throws Exception {
        copy("until");

        CommandResult wrong = reopen("--set=loss=0,0.2,banana");

        assertThat(wrong.exit()).isEqualTo(3);
        assertKeeps("runs.csv", "experiment.txt", "summary.json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "delays.csv | 9 | 90 | measured(delays.csv, ms) has another hash",
                "delays.csv | 9 | \u0001\u0000x | measured(delays.csv, ms) has another hash",
                "Growing.java | 1 + | 7 + | class:Growing(20ms) has another hash",
                "Growing.java | 1 + | 1 + + ; | illegal start of expression",
                "Growing.java | Duration step | Duration step, int more | class:Growing(20ms) has another hash"
            })
    void an_edit_is_not_taken_for_the_upgrade(String file, String from, String to, String why) throws Exception {
        copy("own");
        edit(file, text -> text.replace(from, to));

        CommandResult edited = reopen();

        assertThat(edited.out()).contains("undecided: the runs may be of other classes or files", why, "runs=6 ");
        assertThat(edited.exit()).isEqualTo(2);
        assertKeeps("runs.csv", "experiment.txt", "repeat/run.sh", "repeat/Growing.java", "repeat/delays.csv");
    }

    @Test
    void rows_that_are_missing_or_of_fewer_runs_are_not_made_by_another_runtime() throws Exception {
        copy("own");
        edit("begun/instances.csv", text -> text.replaceAll("(?m)^2,1,.*\n", ""));
        CommandResult fewer = reopen();
        Files.delete(study.resolve("begun/instances.csv"));

        for (CommandResult result : List.of(fewer, reopen())) {
            assertThat(result.out()).contains("undecided: instances.csv lacks the rows of some runs\n");
            assertThat(result.exit()).isEqualTo(2);
        }
        assertThat(CommandResult.in(study, command()).exit()).isZero();
        assertKeeps("instances.csv");
    }

    /** The rule would stop the second setting earlier than its summary says that the release did. */
    @Test
    void a_stopping_rule_ends_where_it_ended_for_the_release() throws Exception {
        copy("until");
        edit("begun/summary.json", text -> text.replace("mean within 15%", "mean within 90%"));

        assertThat(reopen("--set=until=mean within 90%").out()).contains("RESULT runs=65 ");
        assertThat(reopen("--set=until=mean within 91%").out()).contains("RESULT runs=40 ");
    }

    @Test
    void a_false_claim_stays_refuted() throws Exception {
        copy("refuted");

        CommandResult reported = reopen();

        assertThat(reported.out())
                .matches("(?s)REFUTED  a claim was false in run \\d of setting 1, which is not kept.*");
        assertThat(List.of(reported.exit(), reopen("--set=repetitions=9").exit()))
                .containsOnly(1);
    }

    @Test
    void the_runs_of_an_attempt_that_was_killed_are_sorted_in_if_they_suffice() throws Exception {
        copy("interrupted");

        CommandResult reported = reopen("--set=repetitions=1");

        assertThat(reported.exit()).as(reported.out()).isZero();
        assertThat(Files.readAllLines(study.resolve("begun/runs.csv")))
                .isEqualTo(Files.readAllLines(study.resolve("extended.csv")).subList(0, 2));
        assertKeeps("experiment.txt");
    }

    @ParameterizedTest
    @CsvSource({"THIRD, shards/sample, THIRD", "FIFTH, shards/simulate, THIRD", "SEVENTH, studies/own/shards, SEVENTH"})
    void a_merge_without_the_algorithm_has_the_figures_and_no_verdict(
            FrozenRelease release, String shards, FrozenRelease classes) throws Exception {
        Path frozen = release.file(shards);

        CommandResult with = altered.in(folder, "merge", frozen, "--out=o", "--classpath", classes.file("classes.jar"));
        CommandResult without = altered.in(folder, "merge", frozen, "--out=o");

        assertThat(with.exit()).as(with.out()).isZero();
        assertThat(without.out())
                .contains("cannot be judged without the classes that made the runs")
                .endsWith(with.out().substring(with.out().indexOf("RESULT")));
        assertThat(without.exit()).isEqualTo(2);
    }
}
