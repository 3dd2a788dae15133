package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CorpusTableTest {
    private CorpusTable table;

    @BeforeEach
    void read() throws IOException {
        table = CorpusTable.read(CorpusTable.FILE);
    }

    private static List<String> sourcesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(file -> file.endsWith(".java"))
                    .map(file -> file.substring(0, file.length() - ".java".length()))
                    .toList();
        }
    }

    @Test
    void each_source_each_provable_algorithm_and_each_reported_bug_has_one_row_in_order() throws IOException {
        List<String> inputs = new ArrayList<>(sourcesIn(InputSource.CORPUS_FOLDER));
        Catalog.entries().stream()
                .filter(entry -> entry.unproved().isEmpty())
                .forEach(entry -> inputs.add(InputSource.CATALOGUE + entry.name()));
        for (String name : sourcesIn(InputSource.REPORTED_FOLDER)) {
            if (Files.readString(InputSource.REPORTED_FOLDER.resolve(name + ".java"))
                    .contains("Report: ")) {
                inputs.add(InputSource.REPORTED_BUGS + name);
            }
        }

        assertThat(table.rows().stream().map(CorpusRow::input).toList())
                .containsExactlyElementsOf(inputs.stream().sorted().toList());
    }

    @Test
    void ci_verifies_each_way_of_writing() {
        List<String> ways = table.rows().stream()
                .map(CorpusRow::input)
                .filter(input -> input.startsWith("ways-of-writing/"))
                .map(input -> input.substring(0, input.lastIndexOf('/') + 1))
                .distinct()
                .toList();

        assertThat(ways)
                .isNotEmpty()
                .allMatch(
                        way -> table.ofCi().stream().anyMatch(row -> row.input().startsWith(way)));
    }

    @Test
    void the_recorded_answers_of_today_are_neither_wrong_nor_worse_than_those_of_a_release() {
        List<String> faults = new ArrayList<>();

        for (CorpusRow row : table.rows()) {
            Answer today = row.answers().get(CorpusRow.TODAY);
            if (today != null) {
                faults.addAll(AnswerCheck.faults(row, today));
            }
        }

        assertThat(faults).isEmpty();
    }

    @Test
    void a_right_answer_that_rests_on_a_proof_has_one() {
        assertThat(table.rows())
                .filteredOn(row -> row.cells().get("basis").equals("proof"))
                .isNotEmpty()
                .allMatch(row -> !row.right().isUnsafe()
                        && row.answers().values().stream().anyMatch(it -> it.outcome() == Answer.Outcome.PROVED));
    }
}
