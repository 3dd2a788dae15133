package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.TableRow;
import java.util.DoubleSummaryStatistics;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds the lost probes that have no row of a table: as gaps in its sequence numbers, or in a column such as {@code loss}. */
@NullMarked
final class LossColumns {
    private final OptionalInt numbers;
    private final OptionalInt losses;
    private final SequenceGaps gaps = new SequenceGaps();
    private final DoubleSummaryStatistics reported = new DoubleSummaryStatistics();

    LossColumns(ColumnLayout columns) {
        this.numbers = named(columns, "(icmp )?(seq|seqno|sequence)( no| nr| number)?");
        this.losses = named(columns, "(.* )?(loss|lost)( .*)?");
    }

    private static OptionalInt named(ColumnLayout columns, String pattern) {
        return IntStream.range(0, columns.width())
                .filter(column -> columns.width() > 1
                        && LabelMatcher.words(columns.name(column)).matches(pattern))
                .findFirst();
    }

    void add(TableRow row) {
        numbers.stream()
                .mapToObj(row::cell)
                .filter(cell -> cell.matches("[0-9]{1,18}"))
                .forEach(cell -> gaps.add(Long.parseLong(cell)));
        losses.stream()
                .mapToDouble(column -> CellNumberParser.estimate(
                        row.cell(column).replace("%", "").strip()))
                .filter(Double::isFinite)
                .forEach(reported);
    }

    void noteIn(DelayFileOptions options) {
        options.noteLost((double) gaps.missing(), (double) gaps.seen());
        if (reported.getMax() > 0) {
            options.noteLossColumn(losses.orElseThrow());
        }
    }
}
