package dev.earshot.experiments.table;

import dev.earshot.runtime.notation.QuantityNormaliser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers in the cells of one table, which all have the same decimal mark. */
public final class CellNumberParser {
    private static final int MAX_LENGTH = 80;
    private static final String GROUPING = "'\u2019\u00A0\u2009\u202F";
    private static final Pattern CELL = Pattern.compile(
            "([-+]?)([0-9.," + GROUPING + "]*[0-9]\\.?)([eE][-+]?[0-9]{1,3})?[ \u00A0\u2009\u202F]*(\\p{L}*)");
    private static final Pattern WITH_POINT =
            Pattern.compile("([0-9]*|[1-9][0-9]{0,2}([," + GROUPING + "][0-9]{3})+)(\\.[0-9]*)?");
    private static final Pattern WITH_COMMA =
            Pattern.compile("([0-9]+|[1-9][0-9]{0,2}([." + GROUPING + "][0-9]{3})+)(,[0-9]+)?");
    private static final Pattern HUNDREDS = Pattern.compile("[1-9][0-9]{2}");
    private static final Pattern NOT_DIGIT_OR_POINT = Pattern.compile("[^0-9.]");
    private static final Pattern NOT_DIGIT_OR_COMMA = Pattern.compile("[^0-9,]");
    private static final Set<String> MISSING = Set.of(
            "", "-", "--", "\u2013", "\u2014", "*", "x", "nan", "na", "n/a", "#n/a", "#nv", "<na>", "null", "none",
            "lost", "timeout");

    /**
     * A number in a cell.
     *
     * @param unit the symbol of the unit of time beside it; empty if there is none
     */
    public record Quantity(double value, String unit) {}

    private final DecimalMark mark;

    private final boolean arePointsDoubtful;

    private CellNumberParser(DecimalMark mark, boolean arePointsDoubtful) {
        this.mark = mark;
        this.arePointsDoubtful = arePointsDoubtful;
    }

    /** With this decimal mark. */
    public static CellNumberParser of(DecimalMark mark) {
        return new CellNumberParser(mark, false);
    }

    /**
     * With the given decimal mark, or else that of the first cell which can have only one. If there is none, a point is
     * a decimal point, unless {@code 1.234} stands beside {@code 987} in a table that commas do not separate.
     */
    public static CellNumberParser of(DecimalMark given, CellSeparator separator, List<String> cells) {
        DecimalMark mark = given != DecimalMark.DETECT
                ? given
                : cells.stream()
                        .map(CellNumberParser::evidence)
                        .filter(found -> found != DecimalMark.DETECT)
                        .findFirst()
                        .orElse(DecimalMark.DETECT);
        return new CellNumberParser(
                mark, mark == DecimalMark.DETECT && separator != CellSeparator.COMMA && areNearerAsThousands(cells));
    }

    /** Whether a number with a point is nearer to the whole hundreds beside it, in ratio, if the point groups digits. */
    private static boolean areNearerAsThousands(List<String> cells) {
        double hundreds = cells.stream()
                .filter(HUNDREDS.asMatchPredicate())
                .mapToDouble(CellNumberParser::estimate)
                .max()
                .orElse(0);
        return cells.stream().anyMatch(cell -> cell.contains(".") && estimate(cell) * Math.sqrt(1000) < hundreds);
    }

    /** Whether the cell is a number with either decimal mark, perhaps with a unit of time. */
    public static boolean isNumber(String cell) {
        return !Double.isNaN(plain(cell, '.'))
                || parts(cell)
                        .filter(parts -> fits(WITH_POINT, parts) || fits(WITH_COMMA, parts))
                        .isPresent();
    }

    /** Whether the cell is empty, or says that it has no value. */
    public static boolean isMissing(String cell) {
        return cell.isEmpty()
                || (!Character.isDigit(cell.charAt(0)) && MISSING.contains(cell.toLowerCase(Locale.ROOT)));
    }

    /** Whether the cell is neither a number nor missing. */
    public static boolean isText(String cell) {
        return !isMissing(cell) && !isNumber(cell);
    }

    /** The number in the cell with whichever decimal mark fits, to recognise columns by; NaN if it has none. */
    public static double estimate(String cell) {
        double plain = plain(cell, '.');
        if (!Double.isNaN(plain)) {
            return plain;
        }
        return isNumber(cell)
                ? of(evidence(cell) == DecimalMark.COMMA ? DecimalMark.COMMA : DecimalMark.POINT)
                        .parse(cell)
                        .value()
                : Double.NaN;
    }

    /**
     * The number in the cell.
     *
     * @throws IllegalArgumentException if it has none, has another decimal mark than the table, or can mean two things
     */
    public Quantity parse(String cell) {
        if (arePointsDoubtful && cell.contains(".") && isNumber(cell)) {
            throw ambiguous("point", cell);
        }
        double plain = plain(cell, mark == DecimalMark.COMMA ? ',' : '.');
        if (!Double.isNaN(plain)) {
            return new Quantity(plain, "");
        } else if (!isNumber(cell)) {
            throw new IllegalArgumentException("'" + shorten(cell) + "' is not a number");
        }
        Matcher parts = parts(cell).orElseThrow();
        if (mark == DecimalMark.DETECT && parts.group(2).contains(",")) {
            throw ambiguous("comma", cell);
        } else if (!fits(mark == DecimalMark.COMMA ? WITH_COMMA : WITH_POINT, parts)) {
            throw new IllegalArgumentException("'" + cell + "' is not a number with a decimal "
                    + (mark == DecimalMark.COMMA ? "comma" : "point")
                    + "; use one decimal mark in the whole file");
        }
        String digits = mark == DecimalMark.COMMA
                ? NOT_DIGIT_OR_COMMA.matcher(parts.group(2)).replaceAll("").replace(',', '.')
                : NOT_DIGIT_OR_POINT.matcher(parts.group(2)).replaceAll("");
        return new Quantity(
                Double.parseDouble(parts.group(1) + digits + (parts.group(3) == null ? "" : parts.group(3))),
                QuantityNormaliser.unit(parts.group(4)).orElse(""));
    }

    private static IllegalArgumentException ambiguous(String sign, String cell) {
        return new IllegalArgumentException("the " + sign + " in '" + cell
                + "' can be a decimal mark or separate thousands; add the option 'decimal comma' or 'decimal point'");
    }

    /** The start of a text, on one line, for a message. */
    public static String shorten(String text) {
        String start = text.length() > 40 ? text.substring(0, 40) + "…" : text;
        return start.replaceAll("\\p{Cc}", " ");
    }

    private static DecimalMark evidence(String cell) {
        return parts(cell)
                .filter(parts -> fits(WITH_POINT, parts) != fits(WITH_COMMA, parts))
                .map(parts -> fits(WITH_POINT, parts) ? DecimalMark.POINT : DecimalMark.COMMA)
                .orElse(DecimalMark.DETECT);
    }

    private static Optional<Matcher> parts(String cell) {
        Matcher parts = CELL.matcher(cell);
        return cell.length() <= MAX_LENGTH
                        && parts.matches()
                        && (parts.group(4).isEmpty()
                                || QuantityNormaliser.unit(parts.group(4)).isPresent())
                ? Optional.of(parts)
                : Optional.empty();
    }

    private static boolean fits(Pattern digits, Matcher parts) {
        return digits.matcher(parts.group(2)).matches();
    }

    /**
     * The value of at most 15 digits with one mark at most; NaN for all else. Both operands of the division are exact,
     * so it rounds as {@link Double#parseDouble} does.
     */
    private static double plain(String cell, char mark) {
        if (cell.isEmpty() || cell.length() > 15) {
            return Double.NaN;
        }
        long digits = 0;
        long divisor = 0;
        for (int i = 0; i < cell.length(); i++) {
            char c = cell.charAt(i);
            if (c >= '0' && c <= '9') {
                digits = 10 * digits + (c - '0');
                divisor *= 10;
            } else if (c == mark && divisor == 0 && i > 0) {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        return (double) digits / Math.max(1, divisor);
    }
}
