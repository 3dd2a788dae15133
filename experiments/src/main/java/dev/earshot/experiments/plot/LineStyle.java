package dev.earshot.experiments.plot;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How a line is drawn. The caller chooses it, so that a colour can mean the same in several plots.
 *
 * @param pattern which dashes and marker it has, below {@link #COUNT}; they tell lines apart without colour
 */
@NullMarked
public record LineStyle(String colour, int pattern) {
    /** The first six are from M. Okabe and K. Ito, "Color universal design", 2008. */
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#6a3d9a", "#7f5a2a");

    private static final List<String> DASHES =
            List.of("", "7 3", "2 3", "9 3 2 3", "12 4", "4 4", "7 2 2 2 2 2", "1 5");
    private static final String CIRCLE = "m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0";
    private static final String SQUARE = "m-3.2 -3.2h6.4v6.4h-6.4z";
    private static final String UP = "m0 -4.2l4 7h-8z";
    private static final String DOWN = "m0 4.2l4 -7h-8z";
    private static final String DIAMOND = "m0 -4.4l4.4 4.4l-4.4 4.4l-4.4 -4.4z";

    /** Every second one is hollow. */
    private static final List<String> MARKERS = List.of(CIRCLE, SQUARE, UP, DIAMOND, DOWN, CIRCLE, SQUARE, UP);

    /** The number of colours, and of patterns. */
    public static final int COUNT = COLOURS.size();

    /** Black, which stands for nothing. */
    public static final LineStyle NEUTRAL = new LineStyle("#1d2126", 0);

    /** The colour and the pattern of this number, below {@link #COUNT}. */
    public static LineStyle numbered(int number) {
        return new LineStyle(COLOURS.get(number), number);
    }

    /** The same colour with another pattern. */
    public LineStyle withPattern(int number) {
        return new LineStyle(colour, number);
    }

    String stroke() {
        return solid(1.8) + (pattern == 0 ? "" : " stroke-dasharray=\"" + DASHES.get(pattern) + "\"");
    }

    String solid(double width) {
        return "stroke=\"" + colour + "\" stroke-width=\"" + width + "\"";
    }

    void marker(Svg svg, double x, double y) {
        svg.path(
                "M" + Svg.number(x) + " " + Svg.number(y) + MARKERS.get(pattern),
                solid(1.3) + " fill=\"" + (pattern % 2 == 0 ? colour : "#ffffff") + "\"");
    }
}
