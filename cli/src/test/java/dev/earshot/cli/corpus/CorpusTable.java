package dev.earshot.cli.corpus;

import dev.earshot.cli.Repository;
import dev.earshot.cli.corpus.CorpusRow.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The file {@code corpus/answers.tsv}, whose columns {@code corpus/README.md} describes. */
record CorpusTable(List<String> columns, List<CorpusRow> rows) {
    static final Path FILE = Repository.root().resolve("corpus/answers.tsv");

    CorpusTable {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    static CorpusTable read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        List<String> columns = List.of(lines.get(0).split("\t", -1));
        List<CorpusRow> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] values = line.split("\t", -1);
            if (values.length > columns.size()) {
                throw new IllegalArgumentException("the row of " + values[0] + " has " + values.length
                        + " cells, and the table " + columns.size() + " columns");
            }
            Map<String, String> cells = new LinkedHashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                cells.put(columns.get(i), i < values.length ? values[i] : CorpusRow.EMPTY);
            }
            rows.add(new CorpusRow(cells));
        }
        return new CorpusTable(columns, rows);
    }

    /** Replaces the file in one step, since a run may be interrupted at any time. */
    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(String.join("\t", columns)).append('\n');
        for (CorpusRow row : rows) {
            text.append(String.join("\t", columns.stream().map(row.cells()::get).toList()))
                    .append('\n');
        }
        Path draft = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The inputs that the heavy tests verify. */
    List<CorpusRow> scheduled() {
        return rows.stream().filter(row -> row.schedule() != Schedule.NAMED).toList();
    }

    List<CorpusRow> ofCi() {
        return rows.stream().filter(row -> row.schedule() == Schedule.CI).toList();
    }

    /** The inputs of this path or class name, or else the scheduled inputs of this folder. */
    List<CorpusRow> named(String name) {
        List<CorpusRow> inputs = rows.stream()
                .filter(row -> row.input().equals(name) || row.simpleName().equals(name))
                .toList();
        String folder = name.endsWith("/") ? name : name + "/";
        List<CorpusRow> found = inputs.isEmpty()
                ? scheduled().stream()
                        .filter(row -> row.input().startsWith(folder))
                        .toList()
                : inputs;
        if (found.isEmpty()) {
            throw new IllegalArgumentException("'" + name
                    + "' names no input and no folder of scheduled inputs; see the first column of corpus/answers.tsv");
        }
        return found;
    }

    /** The table with this row in place of that of the same input. */
    CorpusTable with(CorpusRow changed) {
        return new CorpusTable(
                columns,
                rows.stream()
                        .map(row -> row.input().equals(changed.input()) ? changed : row)
                        .toList());
    }

    /** The table with this column of answers, which is empty if it is new. */
    CorpusTable withColumn(String release) {
        if (columns.contains(release)) {
            return this;
        }
        List<String> wider = new ArrayList<>(columns);
        wider.add(columns.indexOf(CorpusRow.TODAY), release);
        return new CorpusTable(
                wider,
                rows.stream()
                        .map(row -> row.with(Map.of(release, CorpusRow.EMPTY)))
                        .toList());
    }
}
