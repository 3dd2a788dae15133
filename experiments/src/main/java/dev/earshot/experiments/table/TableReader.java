package dev.earshot.experiments.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import dev.earshot.runtime.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The rows of a text file, read as a stream. Empty rows, rules and code fences are left out.
 *
 * @param skip how many lines at the start of the file are not part of the table
 */
public record TableReader(TextFile file, int skip, CellSeparator separator) {
    private static final int HEAD_LINES = 1000;
    private static final int HEAD_CHARACTERS = 200_000;
    private static final Pattern RULE = Pattern.compile("```.*|[-=:+]{3,}");

    /** The first lines after the skipped ones: enough to tell the format of the file. */
    public static List<String> head(TextFile file, int skip) {
        try (BufferedReader reader = open(file, skip)) {
            List<String> lines = new ArrayList<>();
            long characters = 0;
            String line;
            while (lines.size() < HEAD_LINES && characters < HEAD_CHARACTERS && (line = reader.readLine()) != null) {
                lines.add(line);
                characters += line.length();
            }
            return lines;
        } catch (IOException e) {
            throw TextFile.unreadable(file.name(), e);
        }
    }

    /** Whether the cells are whole numbers that go up by one. */
    public static boolean counts(List<String> cells) {
        double first = cells.isEmpty() ? Double.NaN : CellNumberParser.estimate(cells.get(0));
        for (int i = 1; i < cells.size(); i++) {
            if (CellNumberParser.estimate(cells.get(i)) != first + i) {
                return false;
            }
        }
        return first == Math.rint(first);
    }

    /** All rows, in little more memory than their text. */
    public List<TableRow> rows() {
        List<TableRow> rows = new ArrayList<>();
        forEachWhile(row -> rows.add(new TableRow(row.line(), new PackedCells(row.cells()))));
        return rows;
    }

    /** The first rows: enough to tell what the columns are. */
    public List<TableRow> firstRows() {
        List<TableRow> rows = new ArrayList<>();
        long[] cells = {0};
        forEachWhile(row -> {
            rows.add(row);
            cells[0] += row.width();
            return rows.size() < HEAD_LINES && cells[0] < HEAD_CHARACTERS;
        });
        return rows;
    }

    /**
     * Hands over one row after another, until the visitor returns false.
     *
     * @throws IllegalArgumentException if the file cannot be read, or a quote is not closed
     */
    public void forEachWhile(Predicate<TableRow> visitor) {
        long line = skip;
        try (CsvReader<CsvRecord> records = separator.records(open(file, skip))) {
            for (CsvRecord record : records) {
                line = skip + record.getStartingLineNumber();
                List<String> cells = separator.cells(record);
                if (!isDecoration(cells) && !visitor.test(new TableRow(line, cells))) {
                    return;
                }
            }
        } catch (CsvParseException e) {
            throw new IllegalArgumentException(
                    file.name() + ": the " + (line == 0 ? "first row" : "row after line " + line)
                            + " has a stray quote, or more than 16384 cells",
                    e);
        } catch (UncheckedIOException | IOException e) {
            throw TextFile.unreadable(file.name(), e);
        }
    }

    /** The file and the line of a row, for messages. */
    public String where(TableRow row) {
        return file.name() + ":" + row.line();
    }

    private static boolean isDecoration(List<String> cells) {
        for (String cell : cells) {
            if (!cell.isEmpty()
                    && (Character.isDigit(cell.charAt(0)) || !RULE.matcher(cell).matches())) {
                return false;
            }
        }
        return true;
    }

    private static BufferedReader open(TextFile file, int skip) throws IOException {
        BufferedReader reader = new BufferedReader(file.reader());
        int skipped = 0;
        while (skipped < skip && reader.readLine() != null) {
            skipped++;
        }
        return reader;
    }
}
