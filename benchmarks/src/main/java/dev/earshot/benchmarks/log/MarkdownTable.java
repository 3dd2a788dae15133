package dev.earshot.benchmarks.log;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A Markdown table. */
final class MarkdownTable {
    private final StringBuilder text = new StringBuilder();

    /** The first {@code labels} columns are aligned left, the others right. */
    MarkdownTable(int labels, List<String> heads) {
        add(heads);
        text.append("|---".repeat(labels))
                .append("|--:".repeat(heads.size() - labels))
                .append("|\n");
    }

    void add(List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    /** Neighbouring cells as one text, which a child JVM can report. */
    static String cells(double... values) {
        return Arrays.stream(values).mapToObj(MarkdownTable::number).collect(Collectors.joining(" | "));
    }

    static String count(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** With about three significant digits, or all digits before the point. */
    static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
