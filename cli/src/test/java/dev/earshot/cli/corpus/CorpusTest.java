package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a release or an earlier commit has decided stays decided, and no false claim is proved. The heavy tests are run and
 * scheduled by the method, so each part of the corpus has its own.
 */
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
        assertThat(Stream.of(CorpusTest.class.getDeclaredMethods()).map(Method::getName))
                .filteredOn(name -> name.startsWith("part_"))
                .hasSize(PARTS);
    }

    @Test
    @Tag("heavy")
    void part_01_loses_no_answer() throws Exception {
        assertNothingIsLost(part(1));
    }

    @Test
    @Tag("heavy")
    void part_02_loses_no_answer() throws Exception {
        assertNothingIsLost(part(2));
    }

    @Test
    @Tag("heavy")
    void part_03_loses_no_answer() throws Exception {
        assertNothingIsLost(part(3));
    }

    @Test
    @Tag("heavy")
    void part_04_loses_no_answer() throws Exception {
        assertNothingIsLost(part(4));
    }

    @Test
    @Tag("heavy")
    void part_05_loses_no_answer() throws Exception {
        assertNothingIsLost(part(5));
    }

    @Test
    @Tag("heavy")
    void part_06_loses_no_answer() throws Exception {
        assertNothingIsLost(part(6));
    }

    @Test
    @Tag("heavy")
    void part_07_loses_no_answer() throws Exception {
        assertNothingIsLost(part(7));
    }

    @Test
    @Tag("heavy")
    void part_08_loses_no_answer() throws Exception {
        assertNothingIsLost(part(8));
    }

    @Test
    @Tag("heavy")
    void part_09_loses_no_answer() throws Exception {
        assertNothingIsLost(part(9));
    }

    @Test
    @Tag("heavy")
    void part_10_loses_no_answer() throws Exception {
        assertNothingIsLost(part(10));
    }

    @Test
    @Tag("heavy")
    void part_11_loses_no_answer() throws Exception {
        assertNothingIsLost(part(11));
    }

    @Test
    @Tag("heavy")
    void part_12_loses_no_answer() throws Exception {
        assertNothingIsLost(part(12));
    }

    @Test
    @Tag("heavy")
    void part_13_loses_no_answer() throws Exception {
        assertNothingIsLost(part(13));
    }

    @Test
    @Tag("heavy")
    void part_14_loses_no_answer() throws Exception {
        assertNothingIsLost(part(14));
    }

    @Test
    @Tag("heavy")
    void part_15_loses_no_answer() throws Exception {
        assertNothingIsLost(part(15));
    }

    @Test
    @Tag("heavy")
    void part_16_loses_no_answer() throws Exception {
        assertNothingIsLost(part(16));
    }

    @Test
    @Tag("heavy")
    void part_17_loses_no_answer() throws Exception {
        assertNothingIsLost(part(17));
    }

    @Test
    @Tag("heavy")
    void part_18_loses_no_answer() throws Exception {
        assertNothingIsLost(part(18));
    }

    @Test
    @Tag("heavy")
    void part_19_loses_no_answer() throws Exception {
        assertNothingIsLost(part(19));
    }

    @Test
    @Tag("heavy")
    void part_20_loses_no_answer() throws Exception {
        assertNothingIsLost(part(20));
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
                faults.addAll(AnswerCheck.faults(row, runner.answer(row)));
            }
        }

        assertThat(rows).isNotEmpty();
        assertThat(faults).as("the reports are in " + CorpusRunner.RESULTS).isEmpty();
    }
}
