package dev.earshot.experiments.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the separator of a table from its first lines. */
public final class SeparatorSniffer {
    private static final Pattern DECLARED = Pattern.compile("\"?sep=(.)\"?.*", Pattern.CASE_INSENSITIVE);
    private static final Pattern DIGIT = Pattern.compile("[0-9]");
    private static final Pattern STARTS_WITH_NUMBER = Pattern.compile("[0-9].*");
    private static final Pattern TWO_WHOLE_NUMBERS = Pattern.compile("[1-9][0-9]*,(0|[1-9][0-9]*)");
    private static final Pattern ONLY_ONE_NUMBER = Pattern.compile("0,.*|[0-9]+,0[0-9].*|[0-9]+,[0-9]+\\s*\\p{L}+");
    private static final Pattern TWO_NAMES = Pattern.compile("[^,(\\[]*(?:[(\\[][^,]*[)\\]][^,]*)?,.+");

    private final String name;
    private final List<String> lines;
    private final DecimalMark mark;
    /** The later half of the lines with digits, since titles have digits too. */
    private final List<String> body;

    /** For the first lines of the file with this name. */
    public SeparatorSniffer(String name, List<String> head, DecimalMark mark) {
        this.name = name;
        this.mark = mark;
        this.lines = head.stream()
                .filter(line -> !CellSeparator.strip(line).isEmpty())
                .toList();
        List<String> withDigits = lines.stream()
                .filter(line -> DIGIT.matcher(line).find() && !line.strip().startsWith("#"))
                .toList();
        this.body = withDigits.subList(withDigits.size() / 2, withDigits.size());
    }

    /** The separator of a table that has several columns. */
    public CellSeparator ofColumns() {
        Matcher declared = DECLARED.matcher(lines.isEmpty() ? "" : lines.get(0));
        CellSeparator best = CellSeparator.BLANKS;
        long most = 0;
        for (CellSeparator candidate :
                List.of(CellSeparator.TAB, CellSeparator.SEMICOLON, CellSeparator.BAR, CellSeparator.COMMA)) {
            if (declared.matches() && declared.group(1).charAt(0) == candidate.character()) {
                return candidate;
            }
            long score = occurs(candidate, body) ? digitsInNumbers(candidate) : 0;
            if (score > most) {
                best = candidate;
                most = score;
            }
        }
        if (best == CellSeparator.COMMA && areCommasInNumbers() && hasSeveralCells(CellSeparator.BLANKS)) {
            return CellSeparator.BLANKS;
        }
        return best;
    }

    /**
     * The separator of a table that may have one column only, where {@code 12,5} is one cell or two.
     *
     * @throws IllegalArgumentException if the lines can mean both
     */
    public CellSeparator ofList() {
        CellSeparator separator = ofColumns();
        if (separator != CellSeparator.BLANKS && separator != CellSeparator.COMMA) {
            return separator;
        }
        List<String> data = lines.stream()
                .map(CellSeparator::strip)
                .filter(line -> STARTS_WITH_NUMBER.matcher(line).matches())
                .toList();
        if (!data.isEmpty() && data.stream().allMatch(CellNumberParser::isNumber)) {
            return occurs(CellSeparator.COMMA, data) && !isOneColumn(data) ? CellSeparator.COMMA : CellSeparator.BLANKS;
        }
        if (separator == CellSeparator.BLANKS && mark != DecimalMark.COMMA && canBeTwoColumns()) {
            if (mark == DecimalMark.POINT
                    || (isHeaderOfColumns(lines.get(0)) && !lines.get(0).matches(".*[0-9],[0-9].*"))) {
                return CellSeparator.COMMA;
            }
            throw ambiguous(body.get(0));
        }
        // an extra cell in a few early lines only
        boolean early = data.stream().anyMatch(line -> line.matches("[0-9.]+\\s*[,;]\\s*[^0-9\\s].*"));
        if (separator == CellSeparator.BLANKS && early && !hasSeveralCells(CellSeparator.BLANKS)) {
            return occurs(CellSeparator.SEMICOLON, data) ? CellSeparator.SEMICOLON : CellSeparator.COMMA;
        }
        return separator;
    }

    /** For lines each of which is a number as a whole, some with a comma. */
    private boolean isOneColumn(List<String> data) {
        if (mark != DecimalMark.DETECT) {
            return mark == DecimalMark.COMMA
                    || data.stream().allMatch(line -> line.matches("[1-9][0-9]{0,2}(,[0-9]{3})+(\\..*)?|[^,]*"));
        }
        int first = lines.stream().map(CellSeparator::strip).toList().indexOf(data.get(0));
        boolean ragged = !data.stream().allMatch(line -> line.contains(","));
        if (first > 0 && isHeaderOfColumns(lines.get(first - 1))) {
            // a title may have a comma too
            boolean unit = lines.get(first - 1).matches(".*,\\s+(in )?[mµun]?s\\s*");
            if (ragged || data.stream().allMatch(line -> line.startsWith("0,")) || (unit && !isCounting(data))) {
                throw ambiguous(data.stream()
                        .filter(line -> line.contains(","))
                        .findFirst()
                        .orElseThrow());
            }
            return false;
        } else if (ragged) {
            return true;
        } else if (endsWithClockOrCounter(data)) {
            return false;
        }
        boolean counting = isCounting(data);
        if (counting && data.stream().allMatch(line -> line.matches("[0-9]+,[0-9]+\\..*"))) {
            return false;
        } else if (!counting && (first > 0 || data.stream().anyMatch(ONLY_ONE_NUMBER.asMatchPredicate()))) {
            return true;
        }
        throw ambiguous(data.get(0));
    }

    /** Whether the numbers after the commas are Unix times in order, or count too many lines to be decimals. */
    private static boolean endsWithClockOrCounter(List<String> data) {
        List<String> ends =
                data.stream().map(line -> line.substring(line.indexOf(',') + 1)).toList();
        boolean times = ends.size() > 1
                && ends.stream()
                        .allMatch(end -> end.matches("1[0-9]{9}([0-9]{3})?")
                                && end.startsWith(ends.get(0).substring(0, 3)))
                && ends.equals(ends.stream().sorted().toList());
        return times || (ends.size() > 9 && TableReader.counts(ends));
    }

    /** Whether the numbers before the commas count the lines. */
    private static boolean isCounting(List<String> data) {
        return data.size() >= 2
                && TableReader.counts(data.stream()
                        .map(line -> line.substring(0, line.indexOf(',')))
                        .toList());
    }

    private static boolean isHeaderOfColumns(String line) {
        return TWO_NAMES.matcher(line.strip()).matches()
                && rows(CellSeparator.COMMA, List.of(line)).stream().allMatch(row -> row.size() > 1);
    }

    /** As in {@code host 1,80}: one comma in every line, and words. */
    private boolean canBeTwoColumns() {
        return !body.isEmpty()
                && body.stream().allMatch(line -> line.indexOf(',') >= 0 && line.indexOf(',') == line.lastIndexOf(','))
                && rows(CellSeparator.BLANKS, body).stream()
                        .allMatch(row -> row.stream().anyMatch(CellNumberParser::isText)
                                && row.stream()
                                        .anyMatch(cell ->
                                                TWO_WHOLE_NUMBERS.matcher(cell).matches()));
    }

    private IllegalArgumentException ambiguous(String line) {
        return new IllegalArgumentException(name + ": the comma in '" + CellNumberParser.shorten(line.strip())
                + "' can be part of a number or separate two columns; add the option 'decimal comma' or"
                + " 'separator comma'");
    }

    private boolean areCommasInNumbers() {
        return rows(CellSeparator.BLANKS, body).stream()
                .flatMap(List::stream)
                .allMatch(cell -> !cell.contains(",") || CellNumberParser.isNumber(cell));
    }

    private boolean hasSeveralCells(CellSeparator separator) {
        return rows(separator, body).stream().anyMatch(row -> row.size() > 1);
    }

    private static boolean occurs(CellSeparator separator, List<String> lines) {
        return lines.stream().anyMatch(line -> line.indexOf(separator.character()) >= 0);
    }

    private long digitsInNumbers(CellSeparator separator) {
        return rows(separator, body).stream()
                .flatMap(List::stream)
                .filter(CellNumberParser::isNumber)
                .mapToLong(cell -> cell.chars().filter(Character::isDigit).count())
                .sum();
    }

    /** The rows up to the first that is malformed with this separator. */
    private static List<List<String>> rows(CellSeparator separator, List<String> lines) {
        List<List<String>> rows = new ArrayList<>();
        try (CsvReader<CsvRecord> records = separator.records(new StringReader(String.join("\n", lines)))) {
            records.forEach(record -> rows.add(separator.cells(record)));
            return rows;
        } catch (CsvParseException | IOException e) {
            return rows;
        }
    }
}
