package dev.earshot.experiments.table;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of a table, without empty cells at its end.
 *
 * @param line where it begins in the file, counted from 1
 */
public record TableRow(long line, List<String> cells) {
    private static final Pattern NOT_A_COMMENT = Pattern.compile("#([0-9]+|N/A|NV|[A-Z/0]+[!?])");

    /** The cell in this column, counted from 0; empty beyond the end. */
    public String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }

    /** The number of cells. */
    public int width() {
        return cells.size();
    }

    /** Whether it begins with a number sign, other than that of {@code #12} or of a spreadsheet's error. */
    public boolean isComment() {
        return cell(0).startsWith("#") && !NOT_A_COMMENT.matcher(cell(0)).matches();
    }
}
