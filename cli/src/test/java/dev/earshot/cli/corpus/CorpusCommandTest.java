package dev.earshot.cli.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.PreviousJar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("medium")
class CorpusCommandTest {
    private static final String TABLE = """
            input\truns\tright\t0.1.0\ttoday\teffort\tstrategies\tsearches\tconjectures
            catalogue/OneThirdRule\theavy\tsafe\tproved, 7 claims\t-\t-\t-\t-\t-
            ways-of-writing/own-output/MajorityVote\tnamed\tunsafe "agreement"\t-\t-\t-\t-\t-\t-
            """;

    @TempDir
    Path folder;

    private Path table;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeEach
    void write_the_table() throws IOException {
        table = Files.writeString(folder.resolve("answers.tsv"), TABLE);
    }

    private int run(String... arguments) {
        return new CorpusCommand(table, folder, new PrintStream(out, true, UTF_8)).run(arguments);
    }

    private CorpusRow row(String name) throws IOException {
        return CorpusTable.read(table).named(name).get(0);
    }

    /** Leaves an answer on OneThirdRule, as an interrupted run would, and returns its folder. */
    private Path plant(String answer) throws IOException {
        try (CorpusRunner runner = new CorpusRunner(VerifierBuild.current(), folder, Optional.empty())) {
            Path results = Files.createDirectories(runner.folder(row("OneThirdRule")));
            Files.writeString(results.resolve("answer.txt"), answer);
            return results;
        }
    }

    @Test
    void a_lost_answer_fails_and_is_not_written() throws IOException {
        Path results = plant("open, 7 claims, open \"validity\"");

        assertThat(run("--update")).isEqualTo(1);

        assertThat(out.toString(UTF_8)).isEqualToNormalizingNewlines("""
                FAILED catalogue/OneThirdRule: open, 7 claims, open "validity"
                catalogue/OneThirdRule: has lost the proof of "validity", against the column 0.1.0
                  see %s
                """.formatted(results));
        assertThat(table).hasContent(TABLE);
    }

    @Test
    void a_stored_answer_is_not_computed_again_and_is_written_on_request_with_what_decided_it() throws IOException {
        Files.writeString(plant("proved, 8 claims").resolve("attempts.tsv"), """
                stage\tkind\tname\tresult\teffort
                proofs\tstrategy\tquick\tstuck\t200000
                proofs\tstrategy\tthorough\tproved\t1000000
                lemmas\tstrategy\tthorough\tproved\t30000
                runs\tsearch\tsampling\tnone\t0
                cross-checks\tsearch\twitness\tfound\t0
                lemmas\tconjecture\torigins\tused\t0
                inference\tconjecture\tballots\tproved\t0
                lemmas\tconjecture\tlocks\tused\t0
                verification\ttotal\t\tproved\t1230000
                """);

        assertThat(run("catalogue")).isZero();
        assertThat(table).hasContent(TABLE);
        assertThat(run("catalogue", "--update")).isZero();

        assertThat(row("OneThirdRule").cells().values())
                .endsWith("proved, 8 claims", "1.2", "thorough", "-", "locks, origins");
    }

    @Test
    void an_unknown_name_is_refused() {
        assertThat(run("Paxxos")).isEqualTo(3);

        assertThat(out.toString(UTF_8).strip())
                .isEqualTo("error: 'Paxxos' names no input and no folder of scheduled inputs; see the first column of"
                        + " corpus/answers.tsv");
    }

    @Test
    @Tag("slow")
    void a_capped_answer_is_computed_again_without_the_limit() throws IOException {
        assertThat(run("MajorityVote", "--update", "--limit", "0")).isZero();
        assertThat(row("MajorityVote").cells()).containsEntry("today", "capped");

        assertThat(run("MajorityVote", "--update")).isZero();

        Map<String, String> cells = row("MajorityVote").cells();
        assertThat(cells.get("today")).startsWith("refuted, 4 claims, false \"agreement\"");
        assertThat(cells.get("searches")).isNotEqualTo(CorpusRow.EMPTY);
    }

    @Test
    @Tag("heavy")
    void an_open_input_ends_by_itself_with_its_report() throws Exception {
        CorpusRow open = new CorpusRow(Map.of("input", "registers/CasPaxos", "right", "safe"));

        try (CorpusRunner runner = new CorpusRunner(VerifierBuild.current(), folder, Optional.empty())) {
            Answer answer = runner.answer(open);

            assertThat(answer.outcome()).isEqualTo(Answer.Outcome.OPEN);
            assertThat(answer.open()).isNotEmpty();
            assertThat(Files.readAllLines(runner.folder(open).resolve("output.txt")))
                    .noneMatch(line -> line.startsWith("interrupted"));
        }
    }

    @Test
    @Tag("slow")
    void a_release_gets_a_column_of_its_own() throws IOException {
        String jar = PreviousJar.require().toString();

        assertThat(run("MajorityVote", "--update", "--release", jar)).isZero();

        Map<String, Answer> answers = row("MajorityVote").answers();
        assertThat(answers.keySet()).singleElement().matches(CorpusRow::isRelease);
        assertThat(answers.values()).allMatch(answer -> answer.refuted().contains("agreement"));
    }
}
