package dev.earshot.cli;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.sources.ContentHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A study finds its own files, notices when they change, and leaves a folder that can be repeated. */
@Tag("medium")
class StudyFolderTest {
    private static final String STUDY = "my studies/s.yaml";

    @TempDir
    Path folder;

    private Path work;

    @BeforeEach
    void write() throws IOException {
        work = Files.createDirectories(folder.resolve("work"));
        Files.createDirectories(work.resolve("my studies"));
        Files.writeString(work.resolve(STUDY), """
                experiment: s
                question: What's it cost, $(really)?
                protocol: LastVoting
                sources: [Growing.java]
                delay: measured(delays.csv, ms, one way)
                loss: 0.1
                timeout: 1s + p0 class:Growing + p2 500ms
                instances: 3
                repetitions: 4
                rules: default
                warm-up: none
                """);
        Files.writeString(work.resolve("my studies/delays.csv"), "4\n6\n5\n");
        Files.writeString(work.resolve("my studies/Growing.java"), """
                import dev.earshot.runtime.policy.*;

                public record Growing() implements TimeoutPolicy {
                    public Timeouts forProcess(int n, int rounds) {
                        return (kind, expired) -> Steps.nanos(expired);
                    }
                }
                """);
        writeStep(1);
    }

    private void writeStep(int step) throws IOException {
        Files.writeString(
                work.resolve("my studies/Steps.java"),
                "class Steps { static long nanos(int expired) { return 50_000_000L * (" + step + " + expired); } }");
    }

    private Ran study(String... options) {
        List<String> words = new ArrayList<>(List.of("experiment", STUDY, "--out", "e"));
        words.addAll(List.of(options));
        return Ran.in(work, words.toArray(String[]::new));
    }

    @Test
    void the_runs_of_an_edited_policy_are_kept_until_they_are_replaced() throws IOException {
        assertThat(study("--set", "rows=instances").exit()).isZero();
        String before = Files.readString(work.resolve("e/runs.csv"));
        writeStep(7);

        Ran refused = study();

        assertThat(refused.err()).contains("class:Growing + p2 500ms was changed", "--replace");
        assertThat(work.resolve("e/runs.csv")).hasContent(before);
        assertThat(work.resolve("e/repeat/my studies/Steps.java")).content().contains("(1 + ");

        Files.writeString(work.resolve("e/plots/paper.svg"), "mine");
        Files.copy(work.resolve("e/plots/main.svg"), work.resolve("e/plots/latency-2.svg"));
        assertThat(study("--replace").exit()).isZero();
        Ran.in(work, "experiment", STUDY, "--out", "fresh");

        assertThat(work.resolve("e/runs.csv")).hasSameBinaryContentAs(work.resolve("fresh/runs.csv"));
        assertThat(work.resolve("e/runs.csv")).content().isNotEqualTo(before);
        assertThat(work.resolve("e/instances.csv")).doesNotExist();
        assertThat(work.resolve("e/plots/paper.svg")).hasContent("mine");
        assertThat(work.resolve("e/plots/latency-2.svg")).exists();
    }

    @Test
    void a_complete_study_is_reported_without_its_delay_file_and_its_policy() throws IOException {
        Ran first = study();
        String page = Files.readString(work.resolve("e/report.html"));
        Files.delete(work.resolve("my studies/delays.csv"));
        Files.delete(work.resolve("my studies/Growing.java"));

        assertThat(study()).isEqualTo(new Ran(0, first.out(), "", first.out()));
        assertThat(work.resolve("e/report.html")).hasContent(page);
        assertThat(work.resolve("e/repeat/my studies/delays.csv")).exists();
        assertThat(study("--set", "repetitions=5").exit()).isEqualTo(3);
    }

    @Test
    void a_study_that_is_started_from_its_copies_keeps_them() {
        study();

        for (String repetitions : List.of("repetitions=5", "repetitions=6")) {
            Ran ran = Ran.in(work, "experiment", "e/repeat/" + STUDY, "--out", "e", "--set", repetitions);

            assertThat(ran.exit()).as(ran.both()).isZero();
        }
    }

    /** Releases up to 0.10.0 accepted such a file, and copied its bytes. */
    @ParameterizedTest
    @CsvSource({"windows-1252, Größe für café", "windows-1251, Размер группы", "Shift_JIS, 遅延の大きさ"})
    void a_copy_in_a_code_page_opens_its_study_and_no_other_such_file_does(String charset, String words)
            throws IOException {
        String text = "# " + words + "\nexperiment: " + words + "\nquestion: " + words + "?\nprotocol: LastVoting\n";
        Path original = Files.writeString(work.resolve("s.yaml"), text);
        Ran made = Ran.in(work, "experiment", "s.yaml", "--out", "e");
        byte[] bytes = text.getBytes(charset);
        Path script = work.resolve("e/repeat/run.sh");
        Files.writeString(script, Files.readString(script).replace(ContentHash.of(original), ContentHash.of(bytes)));
        Files.write(work.resolve("e/repeat/s.yaml"), bytes);
        Files.write(original, bytes);

        Ran opened = Ran.in(work, "experiment", "e/repeat/s.yaml", "--out", "e");
        Ran users = Ran.in(work, "experiment", "s.yaml", "--out", "other");
        Files.delete(work.resolve("e/summary.json"));
        Ran unknown = Ran.in(work, "experiment", "e/repeat/s.yaml", "--out", "other");

        assertThat(opened.out()).contains(words).isEqualTo(made.out());
        assertThat(opened.exit()).isZero();
        assertThat(List.of(users.err(), unknown.err())).allMatch(error -> error.contains("line 1 is not in UTF-8"));
    }

    @Test
    void a_study_file_that_is_written_among_the_copies_is_never_deleted() throws IOException {
        study();
        Path copies = work.resolve("e/repeat");

        for (String name : List.of("my studies/mine.yaml", "my studies/next.yaml")) {
            Files.copy(work.resolve(STUDY), copies.resolve(name));
            Ran ran = Ran.in(copies, "experiment", name, "--out", "..", "--replace");

            assertThat(ran.exit()).as(ran.both()).isZero();
        }

        assertThat(copies.resolve("my studies/mine.yaml")).exists();
    }

    @Test
    void an_edited_copy_is_not_replaced() throws IOException {
        study();
        Path copy = Files.writeString(work.resolve("e/repeat/my studies/delays.csv"), "7\n8\n");

        assertThat(study("--replace").err()).contains("a copy would replace your file", "delays.csv");
        assertThat(copy).hasContent("7\n8\n");

        Files.delete(copy);
        assertThat(study().err()).doesNotContain("your file");
        assertThat(copy).hasSameBinaryContentAs(work.resolve("my studies/delays.csv"));
    }

    @Test
    void nor_is_a_file_that_never_was_a_copy() throws IOException {
        study();
        Files.copy(work.resolve(STUDY), work.resolve("my studies/next.yaml"));
        Path mine = Files.writeString(work.resolve("e/repeat/my studies/next.yaml"), "mine");

        Ran ran = Ran.in(work, "experiment", "my studies/next.yaml", "--out", "e");

        assertThat(ran.err()).contains("a copy would replace your file", "next.yaml");
        assertThat(mine).hasContent("mine");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void nor_one_to_which_a_link_among_the_copies_leads() throws IOException {
        study();
        Path copy = work.resolve("e/repeat/my studies/delays.csv");
        Path mine = Files.move(copy, work.resolve("mine.csv"));
        Files.createSymbolicLink(copy, mine);
        Files.writeString(work.resolve("my studies/delays.csv"), "7\n8\n");

        assertThat(study("--replace").err()).contains("a copy would replace your file");
        assertThat(mine).hasContent("4\n6\n5\n");
    }

    @Test
    void a_copy_that_the_study_reads_by_its_absolute_path_stays() throws IOException {
        study();
        Path copy = work.resolve("e/repeat/my studies/delays.csv").toAbsolutePath();

        Ran ran = study("--set", "delay=measured(" + copy + ", ms, one way)", "--replace");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(copy).exists();
    }

    @Test
    void added_values_leave_no_plot_or_row_of_the_smaller_study() throws IOException {
        study("--set", "rows=instances");

        assertThat(study("--set", "n=5,3", "--set", "loss=0,0.1").exit()).isZero();
        Ran.in(
                work,
                "experiment",
                STUDY,
                "--set",
                "n=5,3",
                "--set",
                "loss=0,0.1",
                "--set",
                "rows=instances",
                "--out",
                "fresh");

        assertThat(work.resolve("e/plots").toFile().list())
                .containsExactlyInAnyOrder(work.resolve("fresh/plots").toFile().list());
        for (String file : List.of("instances.csv", "summary.json", "report.html")) {
            assertThat(work.resolve("e").resolve(file))
                    .hasSameBinaryContentAs(work.resolve("fresh").resolve(file));
        }
    }

    @Test
    void a_value_is_added_with_fewer_repetitions_than_the_folder_has() {
        study("--set", "repetitions=20");

        Ran ran = study("--set", "loss=0.1,0.2", "--set", "repetitions=2");

        assertThat(ran.out()).as(ran.err()).contains("RESULT runs=4 settings=2 ");
    }

    @Test
    void added_values_are_read_as_in_a_fresh_study() throws IOException {
        study("--set", "warm-up=0");
        Files.writeString(work.resolve("mix.csv"), "metric,value\ncall_duration,7\nbytes_in,900\ncall_duration,8\n");

        assertThat(study("--set", "warm-up=0,2").out())
                .contains(" instances=32 ")
                .doesNotContain("0.8.0");
        assertThat(study(
                                "--set",
                                "warm-up=0,2",
                                "--set",
                                "delay=measured(delays.csv, ms, one way),measured(mix.csv, ms)")
                        .err())
                .contains("mixes the metrics");
    }

    /** Runs the script of the results in e from another place, after the study's own files are gone. */
    private Path repeated() throws Exception {
        Path sent = Files.move(work.resolve("e"), folder.resolve("sent"));
        Files.move(work, folder.resolve("gone"));
        Path launcher = folder.resolve("launcher");
        Files.writeString(launcher, "#!/bin/sh\npwd\nprintf '%s\\n' \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        ProcessBuilder script = new ProcessBuilder("sh", "sent/repeat/run.sh", "again")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        script.environment().put("EARSHOT", launcher.toString());
        List<String> lines = script.start().inputReader().lines().toList();

        Ran ran = Ran.in(Path.of(lines.get(0)), lines.subList(1, lines.size()).toArray(String[]::new));

        assertThat(ran.exit()).as(lines + ran.both()).isZero();
        assertThat(folder.resolve("again/runs.csv")).hasSameBinaryContentAs(sent.resolve("runs.csv"));
        return sent;
    }

    @DisabledOnOs(OS.WINDOWS)
    @ParameterizedTest
    @ValueSource(strings = {"relative", "upwards", "absolute"})
    void a_colleague_repeats_the_folder(String path) throws Exception {
        Path below = Files.createDirectories(work.resolve("below"));
        String file = path.equals("relative")
                ? STUDY
                : path.equals("upwards") ? "../" + STUDY : work.resolve(STUDY).toString();
        Ran ran = Ran.in(
                path.equals("relative") ? work : below,
                "experiment",
                file,
                "--set",
                "crash=none,p1@10ms",
                "--undecided",
                "50%",
                "--out",
                work.resolve("e").toString());
        assertThat(ran.exit()).as(ran.both()).isZero();

        assertThat(repeated().resolve("repeat/run.sh"))
                .content()
                .contains("rules=default@0.11")
                .doesNotContain(work.toString());
    }

    @DisabledOnOs(OS.WINDOWS)
    @Test
    void no_copy_of_an_earlier_study_is_left_to_be_read() throws Exception {
        Path nearer = Files.writeString(work.resolve("delays.csv"), "1\n2\n1\n");
        study();
        Files.delete(nearer);
        study("--replace");

        assertThat(repeated().resolve("repeat/delays.csv")).doesNotExist();
    }

    @DisabledOnOs(OS.WINDOWS)
    @Test
    void a_protocol_beside_the_study_keeps_the_spelling_on_which_its_seeds_depend() throws Exception {
        Files.copy(
                Repository.root().resolve("docs/examples/tutorial/TwoThirdsVote.java"),
                work.resolve("my studies/TwoThirdsVote.java"));
        Files.writeString(
                work.resolve("my studies/own.yaml"), "protocol: TwoThirdsVote.java\nloss: 0.1\nrepetitions: 2\n");

        assertThat(Ran.in(work, "experiment", "./my studies/own.yaml", "--out", "e")
                        .exit())
                .isZero();
        repeated();
    }

    @DisabledOnOs(OS.WINDOWS)
    @Test
    void shards_find_the_same_files_and_their_merge_can_be_repeated() throws Exception {
        study("--shard", "0/1");

        assertThat(Ran.in(work, "merge", "e").err()).contains("--classpath");
        Ran merged = Ran.in(
                work,
                "merge",
                "e",
                "--classpath",
                Path.of("my studies", "Growing.java").toString());

        assertThat(merged.exit()).as(merged.both()).isZero();
        repeated();
    }

    /** These files have version 7 of the columns, with a warm-up and a named argument. They are never edited. */
    @Test
    void a_frozen_study_merges_and_gets_no_new_value_under_rules_that_have_changed() throws IOException {
        Path frozen = Repository.root().resolve("cli/src/test/golden/shard-5/gaps");

        Ran.in(work, "merge", frozen.toString(), "--out", "e");

        assertThat(work.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));

        Files.copy(frozen.resolve("experiment.txt"), work.resolve("e/experiment.txt"), REPLACE_EXISTING);
        Ran ran = Ran.in(work, "experiment", "e/repeat/study.yaml", "--set", "n=3,5", "--out", "e");

        assertThat(ran.out())
                .as(ran.err())
                .contains("RESULT runs=4 ", "only the Earshot that made the runs adds to them");
        assertThat(work.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
    }

    @Test
    void a_source_that_is_missing_or_is_none_is_named_with_its_line() throws IOException {
        assertThat(study("--set", "sources=lib.jar").err()).contains("sources: 'lib.jar' is no .java file");

        Files.delete(work.resolve("my studies/Growing.java"));

        assertThat(study().err()).contains("s.yaml:4: sources: there is no file 'Growing.java' beside the study file");
    }

    @Test
    void a_folder_of_the_user_is_not_taken_for_the_copies() throws IOException {
        Files.writeString(Files.createDirectories(work.resolve("e/repeat")).resolve("run.sh"), "mine");

        assertThat(study().err()).contains("is not Earshot's");
        assertThat(work.resolve("e/repeat/run.sh")).hasContent("mine");
    }
}
