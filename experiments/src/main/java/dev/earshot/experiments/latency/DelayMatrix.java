package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cells of a file for each ordered pair of places, as they are written.
 *
 * @param places their names in the order of the file; p0, p1, … if it has none
 * @param isNamed whether the file has names
 * @param heading the text of the title and the corner
 * @param unit the symbol of the unit that the title or the header states
 * @param isMirrored whether a missing delay is that of the opposite direction
 */
record DelayMatrix(
        List<String> places,
        boolean isNamed,
        Cells cells,
        CellNumberParser numbers,
        String heading,
        Optional<String> unit,
        boolean isMirrored) {
    /** A cell, its line, and the previous sample of the same link. */
    record Cell(String text, long line, @Nullable Cell previous) {
        Cell(String text, long line) {
            this(text, line, null);
        }
    }

    /** Finds cells by the indices of places. */
    interface Cells {
        Cell between(int from, int to);
    }
}
