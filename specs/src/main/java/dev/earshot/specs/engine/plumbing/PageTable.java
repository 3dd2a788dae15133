package dev.earshot.specs.engine.plumbing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A table of a page that shows every cell at any width. It says how much room its columns need. With less, {@link
 * PageStyle#CSS} makes each row a card, in which each cell has its heading.
 */
public final class PageTable {
    /** The width of a digit in a wide font, as a share of the font's size. */
    private static final double CHARACTER = 0.64;
    /** Of a cell, in pixels. */
    private static final int PADDING = 20;
    /** The fewest characters in a line of a wrapped text, so that it does not become a tower of words. */
    private static final int SHORTEST_LINE = 12;
    /** A longer word may be broken. */
    private static final int LONGEST_WORD = 24;

    /** Two columns are never wider, in pixels, since cards would gain nothing. */
    private static final int HALF_OF_PHONE = 150;

    private static final Pattern BLANK = Pattern.compile(" ");

    /**
     * A cell or a heading.
     *
     * @param style its classes; may be empty
     */
    public record Cell(String html, String style) {
        /** A cell that holds this text. */
        public static Cell of(String text) {
            return of(text, "");
        }

        /** The same with these classes. */
        public static Cell of(String text, String style) {
            return new Cell(XmlText.content(text), style);
        }

        /** As many characters as it shows. */
        private String shown() {
            return html.replaceAll("<[^>]*>", "").replaceAll("&\\w+;", "&");
        }
    }

    private record Row(String style, List<Cell> cells) {}

    private final String style;
    private final int textSize;
    private final List<Cell> headings;
    private final List<Row> rows = new ArrayList<>();
    private String caption = "";

    /**
     * A table without rows.
     *
     * @param style its classes; may be empty
     * @param textSize in pixels
     * @param headings each holds only text
     */
    public PageTable(String style, int textSize, List<Cell> headings) {
        this.style = style;
        this.textSize = textSize;
        this.headings = List.copyOf(headings);
    }

    /** Sets the text above the table. */
    public void caption(String text) {
        caption = "<caption>" + XmlText.content(text) + "</caption>";
    }

    /** Adds a row with these classes. Its first cell names it; if cells are missing, the last one spans their columns. */
    public void add(String style, List<Cell> cells) {
        rows.add(new Row(style, List.copyOf(cells)));
    }

    /** The table in its box. */
    public String html() {
        int[] widths = IntStream.range(0, headings.size()).map(this::width).toArray();
        StringBuilder out = new StringBuilder();
        out.append(
                "<div class=\"table\" style=\"--needs:" + IntStream.of(widths).sum() + "px;--card-column:"
                        + IntStream.of(widths).skip(1).max().orElse(0) + "px;--text:" + textSize + "px\">");
        out.append("<table" + classes(style) + ">" + caption + "<thead><tr>");
        for (int i = 0; i < widths.length; i++) {
            out.append(element("th", " scope=\"col\" style=\"min-width:" + widths[i] + "px\"", headings.get(i)));
        }
        out.append("</tr></thead><tbody>\n");
        rows.forEach(row -> out.append(html(row)));
        return out.append("</tbody></table></div>\n").toString();
    }

    private String html(Row row) {
        StringBuilder out = new StringBuilder("<tr" + classes(row.style()) + ">");
        for (int i = 0; i < row.cells().size(); i++) {
            boolean spans = i == row.cells().size() - 1 && i < headings.size() - 1;
            String place = spans
                    ? " colspan=\"" + (headings.size() - i) + "\""
                    : i == 0
                            ? " scope=\"row\""
                            : " data-heading=\"" + headings.get(i).html() + "\"";
            out.append(element(i == 0 ? "th" : "td", place, row.cells().get(i)));
        }
        return out.append("</tr>\n").toString();
    }

    private static String element(String tag, String attributes, Cell cell) {
        return "<" + tag + attributes + classes(cell.style()) + ">" + cell.html() + "</" + tag + ">";
    }

    private static String classes(String style) {
        return style.isEmpty() ? "" : " class=\"" + XmlText.attribute(style) + "\"";
    }

    /** The pixels that a column needs if its texts are wrapped at blanks. */
    private int width(int column) {
        int characters = longestWord(headings.get(column).shown());
        for (Row row : rows) {
            if (row.cells().size() == headings.size()) {
                String text = row.cells().get(column).shown();
                characters = Math.max(characters, Math.max(longestWord(text), Math.min(SHORTEST_LINE, text.length())));
            }
        }
        int pixels = PADDING + (int) Math.ceil(CHARACTER * textSize * characters);
        return headings.size() <= 2 ? Math.min(pixels, HALF_OF_PHONE) : pixels;
    }

    private static int longestWord(String text) {
        return Math.min(
                LONGEST_WORD, BLANK.splitAsStream(text).mapToInt(String::length).reduce(0, Math::max));
    }
}
