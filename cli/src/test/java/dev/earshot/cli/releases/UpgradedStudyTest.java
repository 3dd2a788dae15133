package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a stored study in an Earshot whose runs come out differently. */
@Tag("medium")
class UpgradedStudyTest {
    private static final String CANNOT_GO_ON =
            "undecided: only the Earshot that made the runs adds to them, so finish with that release, or use --replace\n";

    private static AlteredEarshot altered;

    @TempDir
    Path folder;

    private Path study;
    private Map<String, String> stored;

    @BeforeAll
    static void alter(@TempDir Path classes) throws IOException {
        altered = AlteredEarshot.withOtherFaults(classes);
    }

    @AfterAll
    static void close() throws IOException {
        altered.close();
    }

    /** A study as 0.9.0 stored it. */
    private void copy(String name) throws IOException {
        study = FrozenRelease.TENTH.copy("studies/" + name, folder);
        remember();
    }

    /** A study as this Earshot stores it. */
    private void make(String name, String... options) throws IOException {
        study = FrozenRelease.ELEVENTH.copy("studies/" + name, folder);
        if (name.equals("own")) {
            edit("delays.csv", text -> "one way\n" + text);
        }
        CommandResult made = CommandResult.in(
                study,
                command(Stream.concat(Stream.of("--replace"), Stream.of(options))
                        .toArray(String[]::new)));
        assertThat(made.exit()).as(made.err()).isZero();
        remember();
    }

    private void remember() throws IOException {
        stored = files();
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(study.resolve("begun"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(study.resolve("begun").relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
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

    private void assertKeeps(String... names) throws IOException {
        Map<String, String> now = files();
        assertThat(names)
                .allSatisfy(name -> assertThat(now.get(name)).isNotNull().isEqualTo(stored.get(name)));
    }

    private String picture() throws IOException {
        String page = Files.readString(study.resolve("begun/report.html"));
        int start = page.indexOf("<h2>One run to look at");
        return page.substring(start, page.indexOf("</figure>", start)).replaceFirst("<div class=\"drawing\"[^>]*>", "");
    }

    @Test
    void a_study_of_0_9_0_keeps_its_picture_and_needs_neither_its_delay_file_nor_its_policy() throws Exception {
        copy("own");
        String picture = picture();
        Files.delete(study.resolve("delays.csv"));
        Files.delete(study.resolve("Growing.java"));

        CommandResult reported = reopen();

        assertThat(reported.exit()).as(reported.out()).isZero();
        assertThat(reported.err())
                .isEqualTo("note: the figures are those of the Earshot 0.9.0, which made the runs; --replace measures"
                        + " them anew\n");
        assertThat(picture()).isEqualTo(picture);
        assertKeeps("runs.csv", "instances.csv", "experiment.txt", "repeat/run.sh", "repeat/Growing.java");
    }

    @Test
    void a_policy_is_recognised_although_the_classes_of_earshot_that_it_uses_have_changed() throws Exception {
        make("own");

        assertThat(reopen().exit()).isZero();
    }

    @Test
    void the_picture_outlasts_the_report_of_fewer_runs() throws Exception {
        make("own", "--set=repetitions=9");
        String picture = picture();

        reopen("--set=repetitions=1");
        assertThat(picture()).isEqualTo(picture.replace("the run with the median latency", "a stored run"));

        reopen("--set=repetitions=9");
        assertThat(picture()).isEqualTo(picture);
    }

    @Test
    void more_runs_are_not_mixed_in_and_the_stored_ones_are_reported() throws Exception {
        make("own");

        CommandResult more = reopen("--set=repetitions=4");

        assertThat(more.out())
                .contains("undecided: the folder lacks runs of this study\n", CANNOT_GO_ON, "RESULT runs=6 ");
        assertThat(more.exit()).isEqualTo(2);
        assertThat(study.resolve("begun/report.html")).content().contains("the folder lacks runs of this study");
        assertKeeps("runs.csv", "instances.csv", "experiment.txt");
        assertThat(reopen().exit()).isZero();
    }

    @Test
    void a_study_of_0_9_0_with_a_policy_of_its_own_is_not_run_again_and_an_edit_is_noticed() throws IOException {
        copy("own");

        CommandResult opened = CommandResult.in(study, command());
        edit("Growing.java", text -> text.replace("1 +", "7 +"));
        CommandResult edited = CommandResult.in(study, command());

        assertThat(opened.exit()).as(opened.out()).isZero();
        assertThat(edited.out()).contains("since Growing.java differs from its copy in repeat\n");
        assertThat(edited.exit()).isEqualTo(2);
        assertThat(study.resolve("begun/summary.json")).content().contains("\"earshot\" : \"0.9.0\"");
        assertKeeps("runs.csv", "instances.csv", "experiment.txt", "repeat/run.sh", "repeat/Growing.java");
    }

    @Test
    void without_the_copy_of_its_policy_it_shows_its_figures_and_names_no_winner() throws IOException {
        copy("own");
        Files.delete(study.resolve("begun/repeat/Growing.java"));

        CommandResult opened = CommandResult.in(study, command());

        assertThat(opened.err())
                .contains("note: runs up to 0.9.0 have no hash of class:Growing(20ms), and repeat has no copy");
        assertThat(opened.out()).contains("RESULT runs=6 ");
        assertThat(opened.exit()).isZero();
        assertThat(study.resolve("begun/report.html")).content().contains("the runs may be of other code");
        assertKeeps("runs.csv", "instances.csv", "experiment.txt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1,0,0.2", "0.2,0"})
    void other_values_or_another_order_change_no_file(String losses) throws Exception {
        copy("until");

        CommandResult other = reopen("--set=loss=" + losses);

        assertThat(other.out())
                .contains("so its files stay as they are", "RESULT runs=65 settings=2 ")
                .doesNotContain("report.html");
        assertThat(other.exit()).isEqualTo(2);
        assertThat(files()).isEqualTo(stored);
    }

    @Test
    void no_value_is_ranked_beside_one_without_runs() throws Exception {
        String[] keys = {"--set=loss=0,0.1,0.2", "--set=rules=default", "--set=warm-up=none"};
        make("until", keys);
        assertThat(reopen(keys).out()).contains("lowest mean latency: loss=0");
        edit("begun/runs.csv", text -> text.replaceAll("(?m)^0,.*\n", ""));

        CommandResult partial = reopen(keys);

        assertThat(partial.out()).contains(" settings=2 ").doesNotContain("lowest");
        assertThat(partial.exit()).isEqualTo(2);
        assertThat(study.resolve("begun/report.html")).content().contains("No setting is ranked, since some have no");
    }

    @Test
    void a_new_value_that_is_wrong_changes_no_file_either() throws Exception {
        copy("until");

        CommandResult wrong = reopen("--set=loss=0,0.2,banana");

        assertThat(wrong.out()).contains("the folder was filled with other values");
        assertThat(wrong.exit()).isEqualTo(2);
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
        make("own");
        edit(file, text -> text.replace(from, to));

        CommandResult edited = reopen();

        assertThat(edited.out()).contains("undecided: the runs may be of other classes or files", why, "runs=6 ");
        assertThat(edited.exit()).isEqualTo(2);
        assertKeeps("runs.csv", "experiment.txt", "repeat/run.sh", "repeat/Growing.java", "repeat/delays.csv");
    }

    @Test
    void nor_is_it_hidden_by_a_missing_file_of_the_same_value() throws Exception {
        Path far = Files.writeString(folder.resolve("far.csv"), "one way\n20\n30\n");
        String delay = "--set=delay=measured(" + far + ", ms) + p0 <-> p1 measured(delays.csv, ms)";
        make("own", delay);
        Files.delete(far);
        assertThat(reopen(delay).exit()).isZero();

        edit("delays.csv", text -> "500\n");

        assertThat(reopen(delay).out()).contains("has another hash");
        assertThat(CommandResult.in(study, command(delay)).exit()).isEqualTo(3);
    }

    @Test
    void a_merge_without_the_files_keeps_the_copies_of_an_earlier_one() throws Exception {
        make("own");

        CommandResult.in(study, "experiment", "experiment.yaml", "--out=sharded", "--shard=0/1");
        CommandResult.in(study, "merge", "sharded", "--classpath=Growing.java");
        CommandResult again = altered.in(study, "merge", "sharded");

        assertThat(again.out()).contains("RESULT runs=6 ");
        assertThat(study.resolve("sharded/repeat/Growing.java")).exists();
        assertThat(study.resolve("sharded/repeat/delays.csv")).exists();
    }

    @Test
    void rows_that_are_missing_or_of_fewer_runs_are_not_made_by_another_runtime() throws Exception {
        make("own");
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
