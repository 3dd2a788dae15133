package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a release or an earlier commit has decided stays decided, and no false claim is proved. */
class CorpusTest {
    private static final int PARTS = 20;

    @Test
    @Tag("slow")
    void no_way_of_writing_loses_an_answer() throws Exception {
        assertNothingIsLost(CorpusTable.read(CorpusTable.FILE).ofCi());
    }

    @Test
    void the_heavy_parts_are_all_scheduled_inputs() throws IOException {
        List<CorpusRow> all = new ArrayList<>();

        for (int number = 1; number <= PARTS; number++) {
            all.addAll(part(number));
        }

        assertThat(all.stream().map(CorpusRow::input).sorted())
                .isEqualTo(CorpusTable.read(CorpusTable.FILE).scheduled().stream()
                        .map(CorpusRow::input)
                        .sorted()
                        .toList());
    }

    @Test
    void code_that_verify_executes_must_be_an_input_of_the_heavy_parts() throws IOException {
        ExecutedCode.assertAmongInputs("7 Initializing 'dev/earshot/cli/verify/VerifyCommand$1'");

        assertThatThrownBy(() -> ExecutedCode.assertAmongInputs("8 Initializing 'dev/earshot/runtime/core/Rounds'"))
                .hasMessageContaining("rounds-runtime/src/main/java/dev/earshot/runtime/core/Rounds.java");
    }

    @RepeatedTest(PARTS)
    @Tag("heavy")
    void a_part_of_the_corpus_loses_no_answer(RepetitionInfo repetition) throws Exception {
        assertNothingIsLost(part(repetition.getCurrentRepetition()));
    }

    /** Neighbouring rows cost about the same, so they are dealt out in turn. */
    private static List<CorpusRow> part(int number) throws IOException {
        List<CorpusRow> rows = CorpusTable.read(CorpusTable.FILE).scheduled();
        return IntStream.range(0, rows.size())
                .filter(index -> index % PARTS == number - 1)
                .mapToObj(rows::get)
                .toList();
    }

    private static void assertNothingIsLost(List<CorpusRow> rows) throws Exception {
        List<String> faults = new ArrayList<>();

        try (CorpusRunner runner = new CorpusRunner(VerifierBuild.current(), CorpusRunner.RESULTS, Optional.empty())) {
            for (CorpusRow row : rows) {
                faults.addAll(AnswerCheck.faults(row, runner.answerAfresh(row)));
                if (row.input().startsWith(InputSource.REPORTED_BUGS)
                        && !StoredRuns.brokenClaims(runner.folder(row))
                                .containsAll(row.right().falseClaims())) {
                    faults.add(row.input() + ": no stored run shows the reported bug");
                }
            }
        }

        assertThat(rows).isNotEmpty();
        assertThat(faults).as("the reports are in " + CorpusRunner.RESULTS).isEmpty();
    }
}
