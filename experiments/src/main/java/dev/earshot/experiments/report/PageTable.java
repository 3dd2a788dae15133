package dev.earshot.experiments.report;

import dev.earshot.specs.engine.plumbing.XmlText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A table of the report that shows every cell at any width. Its class says how much room its columns need. With less, the
 * style sheet makes each row a card, in which each cell has its heading.
 */
@NullMarked
final class PageTable {
    /** The widths, in pixels, for which the style sheet has a class. */
    private static final List<Integer> WIDTHS = List.of(340, 700, 1000, 1300);

    /** Generous sizes of a character and of the padding of a cell, in pixels. */
    private static final double CHARACTER = 8.6;

    private static final int PADDING = 16;
    /** The fewest characters in a line of a wrapped text, so that it does not become a tower of words. */
    private static final int SHORTEST_LINE = 12;

    private static final Pattern BLANK = Pattern.compile(" ");

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();

    PageTable(List<String> headings) {
        this.headings = headings;
    }

    /** Adds a cell for each heading; the first names the row. */
    void add(List<String> row) {
        rows.add(row);
    }

    String html() {
        StringBuilder out = new StringBuilder("<div class=\"table " + widthClass() + "\"><table><thead><tr>");
        headings.forEach(heading -> out.append("<th scope=\"col\">")
                .append(XmlText.content(heading))
                .append("</th>"));
        out.append("</tr></thead><tbody>\n");
        for (List<String> row : rows) {
            out.append("<tr>");
            for (int i = 0; i < row.size(); i++) {
                out.append("<td data-heading=\"")
                        .append(XmlText.attribute(headings.get(i)))
                        .append("\">")
                        .append(XmlText.content(row.get(i)))
                        .append("</td>");
            }
            out.append("</tr>\n");
        }
        return out.append("</tbody></table></div>\n").toString();
    }

    /** Two columns always fit, since a word that is too long is broken. */
    private String widthClass() {
        double needed = headings.size() <= 2
                ? 0
                : IntStream.range(0, headings.size())
                        .mapToDouble(column -> PADDING + CHARACTER * characters(column))
                        .sum();
        return WIDTHS.stream()
                .filter(width -> needed <= width)
                .findFirst()
                .map(width -> "needs-" + width)
                .orElse("needs-more");
    }

    /** The width of a column in which texts are wrapped at blanks. */
    private int characters(int column) {
        int ofCells = rows.stream()
                .mapToInt(row -> Math.min(SHORTEST_LINE, row.get(column).length()))
                .max()
                .orElse(0);
        return Stream.concat(Stream.of(headings.get(column)), rows.stream().map(row -> row.get(column)))
                .flatMap(BLANK::splitAsStream)
                .mapToInt(String::length)
                .reduce(ofCells, Math::max);
    }
}
