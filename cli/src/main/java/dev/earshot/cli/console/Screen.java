package dev.earshot.cli.console;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Lays a text result out for a terminal: verdicts get colour, long lines are broken between words, and wide tables
 * between columns. The words stay as they are, and so does a text for a pipe.
 *
 * @param columns the width of the terminal; 0 for a pipe
 */
@NullMarked
public record Screen(boolean isColoured, int columns) {
    /** In fewer columns, broken lines are harder to read than those that the terminal breaks. */
    private static final int NARROWEST = 40;

    private static final String CONTINUATION = "    ";

    /** A verdict that begins a line, or a row of a list of claims. The groups are green, red and yellow. */
    private static final Pattern VERDICT =
            Pattern.compile("(PROVED\\b|REACHED\\b|(?<=  )(?:holds|held|reached|exercised)(?=  ))"
                    + "|(REFUTED\\b|FAILED\\b|VACUOUS\\b|NOTHING CLAIMED|(?<=  )refuted(?=  ))"
                    + "|(UNKNOWN\\b|UNDECIDED\\b|NOT INDUCTIVE|NOT PROVED|proved, given|skipped until|warning:"
                    + "|(?<=  )(?:undecided|not refuted|not reached)(?= ))");

    private static final List<String> COLOURS = List.of("\u001b[1;32m", "\u001b[1;31m", "\u001b[1;33m");
    private static final String RESET = "\u001b[0m";

    /** Lines that are copied or parsed, and those whose columns matter: commands, tables of runs and Java. */
    private static final Pattern UNBROKEN =
            Pattern.compile("^RESULT |^::| (?:replay|view|again|worst): |:  +\\S*earshot |^ .* \\| |->|;$|^ *spec\\.");

    /** What a terminal would obey and not show. Tabs and the ends of lines are part of a text. */
    private static final Pattern CONTROL = Pattern.compile("(?!\\r\\n)[\\p{Cc}&&[^\\n\\t]]");

    /** That of the console's stdout. */
    public static Screen of(Console console) {
        return new Screen(console.coloured(), console.columns());
    }

    /** That of the console's stderr, which has a width only if both streams are terminals. */
    static Screen ofErrors(Console console) {
        return new Screen(false, console.live() ? console.columns() : 0);
    }

    /** Prints a text result on stdout. */
    public static void print(Console console, String text) {
        console.out().print(of(console).laidOut(text));
        console.out().flush();
    }

    /** Prints a message on stderr, as one line unless both streams are terminals. */
    public static void printError(Console console, String message) {
        console.err().println(ofErrors(console).laidOut(message));
    }

    /** The text with its control characters written as in Java. Names, values and exceptions of a protocol may have some. */
    public static String printable(String text) {
        return CONTROL.matcher(text)
                .replaceAll(control -> Matcher.quoteReplacement(
                        "\\u" + HexFormat.of().toHexDigits(control.group().charAt(0))));
    }

    /** The text as this screen shows it. */
    public String laidOut(String text) {
        if (!isColoured && columns == 0) {
            return printable(text);
        }
        List<String> plain = List.of(printable(text).split("\n", -1));
        List<String> lines = columns < NARROWEST ? plain : ClaimRows.within(columns, plain);
        List<String> shown = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            List<String> rows = lines.subList(next, lines.size()).stream()
                    .takeWhile(Screen::isRow)
                    .toList();
            if (rows.size() > 1) {
                shown.addAll(columns < NARROWEST ? rows : new WideTable(rows).within(columns));
                next += rows.size();
            } else {
                shown.add(String.join("\n", broken(lines.get(next++))));
            }
        }
        return shown.stream().map(this::coloured).collect(Collectors.joining("\n"));
    }

    private static boolean isRow(String line) {
        // a verdict must stay beside its premises
        return WideTable.isRow(line)
                && !UNBROKEN.matcher(line).find()
                && !line.stripLeading().startsWith("PROVED ");
    }

    private List<String> broken(String line) {
        if (columns < NARROWEST
                || line.length() <= columns
                || UNBROKEN.matcher(line).find()) {
            return List.of(line);
        }
        return betweenWords(line, columns, " ".repeat(indentOf(line)) + CONTINUATION);
    }

    /** Breaks a line to fit the width, but no word. The lines after the first begin with the indent. */
    static List<String> betweenWords(String line, int width, String indent) {
        List<String> lines = new ArrayList<>();
        String rest = line;
        while (rest.length() > width) {
            int end = rest.lastIndexOf(' ', width);
            if (end <= indent.length()) {
                end = rest.indexOf(' ', Math.max(width, indent.length() + 1));
            }
            if (end < 0) {
                break;
            }
            lines.add(rest.substring(0, end).stripTrailing());
            rest = indent + rest.substring(end).strip();
        }
        lines.add(rest);
        return lines;
    }

    private String coloured(String line) {
        Matcher verdict =
                VERDICT.matcher(line).region(indentOf(line), line.length()).useTransparentBounds(true);
        if (!isColoured || !verdict.lookingAt()) {
            return line;
        }
        int group = verdict.group(1) != null ? 0 : verdict.group(2) != null ? 1 : 2;
        return line.substring(0, verdict.start())
                + COLOURS.get(group)
                + verdict.group()
                + RESET
                + line.substring(verdict.end());
    }

    private static int indentOf(String line) {
        return line.length() - line.stripLeading().length();
    }
}
