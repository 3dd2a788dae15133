package dev.earshot.runtime.text;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A text as a cell of a CSV file (RFC 4180). An apostrophe marks a text that a spreadsheet would take for a formula. */
@NullMarked
public final class CsvCell {
    private static final Pattern PLAIN = Pattern.compile("[^\",\r\n]*");
    private static final Pattern FORMULA = Pattern.compile("\\s*[-+=@]");
    private static final Pattern NUMBER = Pattern.compile("[-+][0-9]*\\.?[0-9]+([eE][-+]?[0-9]+)?");

    private CsvCell() {}

    /** The cell, with its quotes if it needs some. */
    public static String of(String text) {
        String marked = isFormula(text) ? "'" + text : text;
        return PLAIN.matcher(marked).matches() ? marked : '"' + marked.replace("\"", "\"\"") + '"';
    }

    /** The text of a cell whose quotes are removed. */
    public static String unmarked(String cell) {
        return cell.startsWith("'") && isFormula(cell.substring(1)) ? cell.substring(1) : cell;
    }

    private static boolean isFormula(String text) {
        return FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
    }
}
