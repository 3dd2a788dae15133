package dev.earshot.experiments.plot;

import dev.earshot.experiments.plot.Plot.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A few lines of a plot with their axes and legend, laid out from the top down so that every text has room.
 *
 * @param name what its lines have in common; may be empty
 */
@NullMarked
record PlotPanel(Frame frame, String name, List<Series> series) {
    private static final String INK = "fill=\"#1d2126\"";
    private static final String GREY = "fill=\"#4a5158\"";
    private static final int HEIGHT = 260;
    private static final int MARKER_DISTANCE = 60;

    /** The room for the cross of an undecided point. */
    private static final int CROSS = 10;

    /** The room for the sample of a line in the legend. */
    private static final int SAMPLE = 32;

    /** Categories that need more lines than this are written upwards. */
    private static final int MAX_CATEGORY_LINES = 5;

    /** A line with its name. */
    record Series(String name, LineStyle style, List<Point> points) {}

    /**
     * What the panels of a plot share.
     *
     * @param y its pixels are set by each panel
     * @param categories what the numbers 0, 1, … of x stand for; empty if they stand for themselves
     */
    record Frame(Axis x, Axis y, String xLabel, String yLabel, List<String> categories, boolean steps) {
        double width() {
            return x.last() - x.first();
        }
    }

    /** Draws it below this height, and gives the height at which it ends. */
    double draw(Svg svg, double start) {
        double top = start;
        for (String line : TextWidths.wrap(name, TextWidths.SIZE * TextWidths.BOLD, frame.width())) {
            top += TextWidths.LINE;
            svg.text(frame.x().first(), top, "start", "font-weight=\"600\" " + INK, line);
        }
        if (series.stream().flatMap(one -> one.points().stream()).anyMatch(point -> Double.isInfinite(point.y()))) {
            top += TextWidths.LINE;
            svg.text(frame.x().last(), top, "end", GREY, "\u00d7 undecided");
        }
        top += CROSS * Math.max(1, mostCrosses());
        Axis y = new Axis(
                frame.y().low(), frame.y().high(), top + HEIGHT, top, frame.y().logarithmic());
        grid(svg, y);
        double bottom = frame.categories().isEmpty() ? ticks(svg, y) : categories(svg, y.first());
        for (String line : TextWidths.wrap(label(frame.xLabel(), frame.x()), TextWidths.SIZE, frame.width())) {
            bottom += TextWidths.LINE + 2;
            svg.text(frame.x().first() + frame.width() / 2, bottom, "middle", GREY, line);
        }
        for (int i = 0; i < series.size(); i++) {
            draw(svg, series.get(i), i, y);
        }
        return legend(svg, bottom + 4) + 12;
    }

    private static String label(String text, Axis axis) {
        return text + (axis.logarithmic() ? " (log)" : "");
    }

    /** The room left of the axis, for its label and its ticks. */
    static double margin(String yLabel, Axis y) {
        double ticks = y.ticks().stream()
                .mapToDouble(tick -> TextWidths.width(y.label(tick), TextWidths.SIZE))
                .max()
                .orElse(0);
        return Math.max(
                68, TextWidths.wrap(label(yLabel, y), TextWidths.SIZE, HEIGHT).size() * TextWidths.LINE + ticks + 18);
    }

    private void grid(Svg svg, Axis y) {
        Axis x = frame.x();
        for (double tick : y.ticks()) {
            svg.line(x.first(), y.at(tick), x.last(), y.at(tick), "stroke=\"#e3e5e8\"");
            svg.text(x.first() - 7, y.at(tick) + 4, "end", GREY, y.label(tick));
        }
        svg.line(x.first(), y.first(), x.last(), y.first(), "stroke=\"#4a5158\"");
        svg.line(x.first(), y.last(), x.first(), y.first(), "stroke=\"#4a5158\"");
        double at = 16;
        for (String line : TextWidths.wrap(label(frame.yLabel(), y), TextWidths.SIZE, HEIGHT)) {
            upwards(svg, at, y.last() + HEIGHT / 2.0, "middle", line);
            at += TextWidths.LINE;
        }
    }

    private static void upwards(Svg svg, double x, double y, String anchor, String text) {
        svg.text(x, y, anchor, GREY + " transform=\"rotate(-90 " + Svg.number(x) + " " + Svg.number(y) + ")\"", text);
    }

    private double ticks(Svg svg, Axis y) {
        Axis x = frame.x();
        for (double tick : x.ticks()) {
            String label = x.label(tick);
            double last = x.last() + Plot.RIGHT - TextWidths.width(label, TextWidths.SIZE) / 2;
            svg.line(x.at(tick), y.last(), x.at(tick), y.first(), "stroke=\"#e3e5e8\"");
            svg.text(Math.min(last, x.at(tick)), y.first() + 16, "middle", GREY, label);
        }
        return y.first() + 16;
    }

    /** Each name is wrapped within its column. If that breaks words or takes many lines, all are written upwards. */
    private double categories(Svg svg, double axis) {
        List<String> names = frame.categories();
        double column = frame.width() / names.size() - 6;
        boolean across = names.stream()
                .allMatch(one -> TextWidths.wrap(one, TextWidths.SIZE, column).size() <= MAX_CATEGORY_LINES
                        && Stream.of(one.split(" ", -1))
                                .allMatch(word -> TextWidths.width(word, TextWidths.SIZE) <= column));
        double bottom = axis;
        for (int i = 0; i < names.size(); i++) {
            double x = frame.x().at(i);
            List<String> lines =
                    across ? TextWidths.wrap(names.get(i), TextWidths.SIZE, column) : upright(names.get(i), column);
            for (int k = 0; k < lines.size(); k++) {
                if (across) {
                    svg.text(x, axis + 16 + k * TextWidths.LINE, "middle", GREY, lines.get(k));
                    bottom = Math.max(bottom, axis + 16 + k * TextWidths.LINE);
                } else {
                    upwards(
                            svg,
                            x + 4 + (k - (lines.size() - 1) / 2.0) * TextWidths.LINE,
                            axis + 8,
                            "end",
                            lines.get(k));
                    bottom = Math.max(bottom, axis + 8 + TextWidths.width(lines.get(k), TextWidths.SIZE));
                }
            }
        }
        return bottom;
    }

    /** Short lines, as many as fit side by side in the column. */
    private static List<String> upright(String name, double column) {
        List<String> lines = new ArrayList<>();
        for (double length = 140;
                lines.isEmpty() || lines.size() > Math.max(1, column / TextWidths.LINE);
                length *= 1.25) {
            lines = name.isBlank() ? List.of("") : TextWidths.wrap(name, TextWidths.SIZE, length);
        }
        return lines;
    }

    private double legend(Svg svg, double start) {
        double left = frame.x().first();
        double bottom = start;
        double row = start;
        double at = Double.POSITIVE_INFINITY;
        for (int i = 0;
                i < series.size()
                        && !(series.size() == 1 && series.get(0).name().isEmpty());
                i++) {
            double width = SAMPLE + TextWidths.width(series.get(i).name(), TextWidths.SIZE);
            if (at + width > frame.x().last()) {
                row = bottom + TextWidths.LINE + 3;
                at = left;
            }
            if (frame.categories().isEmpty()) {
                svg.line(at, row - 4, at + 26, row - 4, series.get(i).style().stroke());
            }
            series.get(i).style().marker(svg, at + 13, row - 4);
            List<String> lines = TextWidths.wrap(series.get(i).name(), TextWidths.SIZE, frame.width() - SAMPLE);
            for (int k = 0; k < lines.size(); k++) {
                svg.text(at + SAMPLE, row + k * TextWidths.LINE, "start", INK, lines.get(k));
            }
            bottom = row + Math.max(0, lines.size() - 1) * TextWidths.LINE;
            at += width + 18;
        }
        return bottom;
    }

    private void draw(Svg svg, Series one, int index, Axis y) {
        // the bars of one category stand beside each other; a number is drawn where it is
        double apart = frame.categories().isEmpty()
                ? 0
                : Math.min(12, frame.width() / frame.categories().size() / (series.size() + 1));
        double shift = frame.steps() ? 0 : (index - (series.size() - 1) / 2.0) * apart;
        // a curve has a marker now and then, which tells it from the others in grey
        double nextMarker = frame.x().first() + MARKER_DISTANCE * (index + 0.5) / series.size();
        StringBuilder path = new StringBuilder();
        boolean broken = true;
        for (Point point : one.points()) {
            double px = frame.x().at(point.x()) + shift;
            if (Double.isNaN(point.y())) {
                if (frame.steps() && !broken) {
                    path.append("H").append(Svg.number(Math.min(px, frame.x().last())));
                }
                broken = true;
                continue;
            }
            if (Double.isInfinite(point.y())) {
                double height = y.last() - CROSS * crosses(point.x(), index);
                cross(svg, px, height, one.style());
                mark(svg, point, px, height + 12, one.style());
                broken = true;
                continue;
            }
            boolean isBelowAxis = y.logarithmic() && point.y() == 0;
            double py = isBelowAxis ? y.first() : y.at(point.y());
            if (isBelowAxis) {
                svg.text(px + 6, py - 4, "start", "fill=\"" + one.style().colour() + "\"", "0");
            }
            if (broken || isBelowAxis || !frame.categories().isEmpty()) {
                path.append("M");
            } else if (frame.steps()) {
                path.append("H").append(Svg.number(px)).append("L");
            } else {
                path.append("L");
            }
            path.append(Svg.number(px)).append(' ').append(Svg.number(py));
            broken = isBelowAxis;
            if (!frame.steps() || px >= nextMarker) {
                nextMarker = px + MARKER_DISTANCE;
                bar(svg, point, px, one.style(), y);
                crossBar(svg, point, py, one.style());
                one.style().marker(svg, px, py);
                mark(svg, point, px, py, one.style());
            }
        }
        svg.path(path.toString(), "fill=\"none\" " + one.style().stroke());
    }

    /** How many of the first lines are undecided at x. Their crosses stand one above the other. */
    private long crosses(double x, int lines) {
        return series.subList(0, lines).stream()
                .filter(one -> one.points().stream().anyMatch(point -> point.x() == x && Double.isInfinite(point.y())))
                .count();
    }

    private long mostCrosses() {
        return series.stream()
                .flatMap(one -> one.points().stream())
                .filter(point -> Double.isInfinite(point.y()))
                .mapToLong(point -> crosses(point.x(), series.size()))
                .max()
                .orElse(0);
    }

    private static void cross(Svg svg, double px, double top, LineStyle style) {
        svg.path(
                "M" + Svg.number(px - 4) + " " + Svg.number(top - 4) + "l8 8m0 -8l-8 8",
                "fill=\"none\" " + style.solid(1.8));
    }

    private static void bar(Svg svg, Point point, double px, LineStyle line, Axis y) {
        // a single run has no bound on either side
        if (point.low() == point.high() || !(Double.isFinite(point.low()) || Double.isFinite(point.high()))) {
            return;
        }
        double from = y.at(Double.isFinite(point.low()) ? Math.max(y.low(), point.low()) : y.low());
        double to = y.at(Double.isFinite(point.high()) ? Math.min(y.high(), point.high()) : y.high());
        String style = line.solid(1.2);
        svg.line(px, from, px, to, style);
        if (Double.isFinite(point.low())) {
            svg.line(px - 3, from, px + 3, from, style);
        }
        if (Double.isFinite(point.high())) {
            svg.line(px - 3, to, px + 3, to, style);
        }
    }

    /** The interval of x, if it has one. */
    private void crossBar(Svg svg, Point point, double py, LineStyle line) {
        if (point.left() < point.right() && Double.isFinite(point.right() - point.left())) {
            Axis x = frame.x();
            svg.line(x.at(Math.max(x.low(), point.left())), py, x.at(point.right()), py, line.solid(1.2));
        }
    }

    private static void mark(Svg svg, Point point, double x, double y, LineStyle style) {
        if (!point.mark().isEmpty()) {
            svg.text(x + 5, y - 5, "start", "fill=\"" + style.colour() + "\"", point.mark());
        }
    }
}
