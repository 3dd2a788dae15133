package dev.earshot.experiments.table;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;

/** What stands between the cells of a row. */
public enum CellSeparator {
    /** A tab. */
    TAB('\t'),
    /** A semicolon. */
    SEMICOLON(';'),
    /** A vertical bar, as in Markdown. */
    BAR('|'),
    /** A comma. */
    COMMA(','),
    /** Any run of spaces and tabs. A unit after a number, or in brackets after a name, stays in its cell. */
    BLANKS(' ');

    private static final int MAX_CELL = 1 << 21;

    private final char character;

    CellSeparator(char character) {
        this.character = character;
    }

    char character() {
        return character;
    }

    CsvReader<CsvRecord> records(Reader text) {
        return CsvReader.builder()
                .fieldSeparator(character)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(this != BLANKS && this != TAB)
                .allowUnclosedQuote(false)
                .maxBufferSize(MAX_CELL)
                .ofCsvRecord(this == BLANKS ? new TabsAsSpaces(text) : text);
    }

    List<String> cells(CsvRecord record) {
        List<String> cells = new ArrayList<>(record.getFieldCount());
        for (int i = 0; i < record.getFieldCount(); i++) {
            String cell = strip(record.getField(i));
            int last = cells.size() - 1;
            if (this == BLANKS && last >= 0 && isUnitOf(cells.get(last), cell)) {
                cells.set(last, cells.get(last) + " " + cell);
            } else if (this != BLANKS || !cell.isEmpty()) {
                cells.add(cell);
            }
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }

    private static boolean isUnitOf(String before, String cell) {
        if (cell.isEmpty() || Character.isDigit(cell.charAt(0))) {
            return false;
        }
        return cell.charAt(0) == '('
                || cell.charAt(0) == '['
                || ((cell.equals("%") || QuantityNormaliser.unit(cell).isPresent())
                        && CellNumberParser.isNumber(before));
    }

    /** Without white space at its ends, no-break spaces and stray byte order marks included. */
    static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return c <= ' ' || (c > '~' && (Character.isSpaceChar(c) || c == '\uFEFF' || c == '\u200B'));
    }

    private static final class TabsAsSpaces extends FilterReader {
        TabsAsSpaces(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int read = in.read(buffer, offset, length);
            for (int i = offset; i < offset + read; i++) {
                buffer[i] = buffer[i] == '\t' ? ' ' : buffer[i];
            }
            return read;
        }
    }
}
