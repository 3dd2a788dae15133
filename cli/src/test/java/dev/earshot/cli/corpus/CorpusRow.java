package dev.earshot.cli.corpus;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One input and what is recorded of it.
 *
 * @param cells by the name of the column, in the table's order
 */
record CorpusRow(Map<String, String> cells) {
    /** The column of the answer of this checkout. */
    static final String TODAY = "today";

    /** A cell that has no value. */
    static final String EMPTY = "-";

    /** When an input is verified. */
    enum Schedule {
        /** In every run of CI, and with the heavy tests. */
        CI,
        HEAVY,
        /** Only if it is named: no column decides it, or it is a near-duplicate. */
        NAMED
    }

    CorpusRow {
        cells = Collections.unmodifiableMap(new LinkedHashMap<>(cells));
    }

    /** Whether the column is that of a release, such as {@code 0.7.0}. */
    static boolean isRelease(String column) {
        return column.matches("\\d+\\.\\d+\\.\\d+");
    }

    /** The folder and the name of the class, as in {@code logs/Raft}. */
    String input() {
        return cells.get("input");
    }

    String simpleName() {
        return input().substring(input().lastIndexOf('/') + 1);
    }

    /** The values that {@code verify} needs with {@code -P}, as in {@code f=1}. */
    List<String> parameters() {
        String cell = cells.getOrDefault("parameters", EMPTY);
        return cell.equals(EMPTY) ? List.of() : List.of(cell.split(" ", -1));
    }

    Schedule schedule() {
        return Schedule.valueOf(cells.get("runs").toUpperCase(Locale.ROOT));
    }

    RightAnswer right() {
        return RightAnswer.parse(cells.get("right"));
    }

    /** The measured answers, by the release or {@link #TODAY}. */
    Map<String, Answer> answers() {
        Map<String, Answer> answers = new LinkedHashMap<>();
        cells.forEach((column, cell) -> {
            if ((isRelease(column) || column.equals(TODAY)) && !cell.equals(EMPTY)) {
                answers.put(column, Answer.parse(cell));
            }
        });
        return answers;
    }

    CorpusRow with(Map<String, String> changed) {
        Map<String, String> all = new LinkedHashMap<>(cells);
        all.putAll(changed);
        return new CorpusRow(all);
    }
}
