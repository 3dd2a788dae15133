package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.TableRow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds totals and means in the last rows of a list by their arithmetic, whatever they are called. */
final class SummaryRowDetector {
    private static final int ROWS = 4;

    private record Entry(TableRow row, long nanos) {}

    private final ColumnLayout columns;
    private final int column;
    private final Deque<Entry> last = new ArrayDeque<>();
    private final DoubleSummaryStatistics before = new DoubleSummaryStatistics();

    SummaryRowDetector(ColumnLayout columns, int column) {
        this.columns = columns;
        this.column = column;
    }

    void add(TableRow row, long nanos) {
        last.add(new Entry(row, nanos));
        if (last.size() > ROWS) {
            before.accept((double) last.remove().nanos);
        }
    }

    /** Refuses the list if one of its last rows sums up those above. */
    void requireNone() {
        for (Entry entry : last) {
            if (before.getCount() > 1 && sumsUp(entry)) {
                throw new IllegalArgumentException(columns.table().where(entry.row) + ": '" + entry.row.cell(column)
                        + "' looks like the total or mean of the rows above; remove the row, or add the option 'column "
                        + columns.label(column) + "' if it is a delay");
            }
            before.accept((double) entry.nanos);
        }
    }

    private boolean sumsUp(Entry entry) {
        boolean total = Math.abs(entry.nanos - before.getSum()) <= 0.001 * entry.nanos;
        boolean mean = Math.abs(entry.nanos - before.getAverage()) <= 0.005 * entry.nanos;
        return (total && entry.nanos > 2 * before.getMax()) || ((total || mean) && standsOut(entry.row));
    }

    /** Whether the row's first other cell is unlike that of all rows above. */
    private boolean standsOut(TableRow row) {
        int label = column == 0 ? 1 : 0;
        Set<String> above = columns.body().stream()
                .filter(other -> other.line() < row.line())
                .map(other -> shape(other.cell(label)))
                .collect(Collectors.toSet());
        return !above.contains(shape(row.cell(label)))
                && (above.size() == 1 || row.cell(label).isEmpty());
    }

    private static String shape(String cell) {
        return cell.replaceAll("[0-9][0-9.,]*", "0");
    }
}
