package dev.earshot.experiments.plot;

import dev.earshot.experiments.plot.PlotPanel.Series;
import dev.earshot.runtime.text.CsvCell;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A plot of lines over numbers or categories. An infinite value is drawn as an unconnected cross at the upper edge. NaN
 * leaves a gap in its line. Non-finite ends of bars are omitted. Its panels have the same axes. Long texts are
 * wrapped, and what follows " · " in the title is a subtitle.
 */
public final class Plot {
    /** The room right of the axes. */
    static final int RIGHT = 16;

    private static final String SUBTITLE = " · ";
    private static final int WIDTH = 640;
    private static final int MARGIN = 12;
    private static final int TITLE_SIZE = 14;

    /** The least room for a category. */
    private static final int COLUMN = 18;

    private final String title;
    private final String xLabel;
    private final String yLabel;
    /** What the drawn axes show; the labels stay the columns of the CSV. */
    private String xAxisName;

    private String yAxisName;
    private final Map<String, List<Series>> panels = new LinkedHashMap<>();
    private final List<CsvLine> csvLines = new ArrayList<>();
    /** What a reader must know even where the title is left out. */
    private final List<String> caveats = new ArrayList<>();

    private List<String> categories = List.of();
    private Map<String, String> words = Map.of();
    private boolean logX;
    private boolean logY;
    private boolean steps;
    private Optional<Double> top = Optional.empty();

    private interface Drawing {
        /** Gives the height that it took. */
        double draw(Svg svg);
    }

    /** A line as the CSV names it. */
    private record CsvLine(String panel, Series line) {}

    /**
     * A value and the bounds of its interval, which may be infinite.
     *
     * @param mark a sign beside it, which the subtitle explains; may be empty
     * @param left the lower bound of x; x itself if that is exact
     * @param right its upper bound
     */
    public record Point(double x, double y, double low, double high, String mark, double left, double right) {
        /** A value at an exact x. */
        public Point(double x, double y, double low, double high, String mark) {
            this(x, y, low, high, mark, x, x);
        }

        /** A value without a mark. */
        public Point(double x, double y, double low, double high) {
            this(x, y, low, high, "");
        }

        /** A value without an interval. */
        public Point(double x, double y) {
            this(x, y, y, y);
        }

        /** The same, where x has these bounds. */
        public Point between(double least, double most) {
            return new Point(x, y, low, high, mark, least, most);
        }
    }

    /** An empty plot with its title and what the axes show, with units. */
    public Plot(String title, String xLabel, String yLabel) {
        this.title = title;
        this.xLabel = xLabel;
        this.yLabel = yLabel;
        this.xAxisName = xLabel;
        this.yAxisName = yLabel;
    }

    /** The x axis is drawn with this name, which says more than its label. */
    public Plot namingX(String quantity) {
        xAxisName = quantity;
        return this;
    }

    /** The y axis is drawn with this name, which says more than its label. */
    public Plot namingY(String quantity) {
        yAxisName = quantity;
        return this;
    }

    /** Lines, panels and categories are drawn with these words in place of their labels, such as {@code n=3}. The CSV keeps the labels. */
    public Plot wording(Map<String, String> byLabel) {
        words = byLabel;
        return this;
    }

    /** The numbers 0, 1, … of the x axis stand for these. */
    public Plot over(List<String> names) {
        categories = List.copyOf(names);
        return this;
    }

    /** The x axis is logarithmic if all values on it are above 0. */
    public Plot logarithmicX() {
        logX = true;
        return this;
    }

    /** The y axis is logarithmic if all values on it are above 0. */
    public Plot logarithmicY() {
        logY = true;
        return this;
    }

    /** Adds what the marks mean, or what is missing. These texts follow the subtitles. */
    public Plot noting(List<String> texts) {
        caveats.addAll(texts);
        return this;
    }

    /** Values hold up to the next point. */
    public Plot inSteps() {
        steps = true;
        return this;
    }

    /** The y axis ends here. */
    public Plot upTo(double most) {
        top = Optional.of(most);
        return this;
    }

    /** Adds a line to the panel with this name, which may be empty. */
    public Plot line(String panel, String name, LineStyle style, List<Point> points) {
        csvLines.add(new CsvLine(panel, drawn(panel, name, style, points)));
        return this;
    }

    /** Adds a line whose name has all its settings, so that the CSV needs no panel to identify it. */
    public Plot fullyNamedLine(String panel, String name, LineStyle style, List<Point> points) {
        csvLines.add(new CsvLine("", drawn(panel, name, style, points)));
        return this;
    }

    private Series drawn(String panel, String name, LineStyle style, List<Point> points) {
        Series line = new Series(
                name,
                style,
                points.stream()
                        .filter(p -> Double.isFinite(p.x) && p.y != Double.NEGATIVE_INFINITY)
                        .toList());
        panels.computeIfAbsent(panel, key -> new ArrayList<>()).add(line);
        return line;
    }

    /** The title, and then the subtitles. */
    public List<String> titles() {
        return Stream.concat(Stream.of(title.split(SUBTITLE, -1)), caveatLine().stream())
                .toList();
    }

    private List<String> caveatLine() {
        return caveats.isEmpty() ? List.of() : List.of(String.join("; ", caveats));
    }

    /** Whether there is nothing to draw. */
    public boolean isEmpty() {
        return points().findAny().isEmpty();
    }

    /** The plot as an SVG document. */
    public String svg() {
        int width = widened(WIDTH);
        return picture(width, svg -> draw(svg, width, titles(), true));
    }

    /** The same for a paper, which has a caption of its own. Only the {@linkplain #noting caveats} are written above it. */
    public String svgWithoutTitle() {
        int width = widened(WIDTH);
        return picture(width, svg -> draw(svg, width, caveatLine(), false));
    }

    /** Each panel as an SVG document without the titles, of at least this width, for a page to arrange. */
    public List<String> panelSvgs(int least) {
        int width = widened(least);
        if (isEmpty()) {
            return List.of(picture(width, svg -> drawEmpty(svg, width, 0)));
        }
        return panels(width).stream()
                .map(panel -> picture(width, svg -> panel.draw(svg, 0)))
                .toList();
    }

    private int widened(int width) {
        return Math.max(width, 120 + COLUMN * categories.size());
    }

    private String picture(int width, Drawing drawing) {
        // the height is known only after drawing
        Svg svg = new Svg(width, drawing.draw(new Svg(width, 0, title)), title);
        drawing.draw(svg);
        return svg.toString();
    }

    /** The points as CSV, in the units of the axes. */
    public String csv() {
        boolean boundsX = points().anyMatch(it -> it.left != it.right);
        StringBuilder text = new StringBuilder("panel,line," + CsvCell.of(xLabel) + "," + CsvCell.of(yLabel)
                + ",low,high" + (boundsX ? ",x_low,x_high\n" : "\n"));
        csvLines.forEach(row -> measured(row.line())
                .forEach(it -> text.append(String.join(
                                ",",
                                CsvCell.of(row.panel()),
                                CsvCell.of(row.line().name()),
                                categories.isEmpty() ? plain(it.x) : CsvCell.of(categories.get((int) it.x)),
                                plain(it.y),
                                plain(it.low),
                                plain(it.high)))
                        .append(boundsX ? "," + plain(it.left) + "," + plain(it.right) : "")
                        .append('\n')));
        return text.toString();
    }

    private static String plain(double value) {
        return Double.isFinite(value)
                ? new BigDecimal(value, new MathContext(9)).stripTrailingZeros().toPlainString()
                : value > 0 ? "inf" : "";
    }

    /** Gives the height that it took. */
    private double draw(Svg svg, int width, List<String> parts, boolean hasTitle) {
        double bottom = 2;
        for (int i = 0; i < parts.size(); i++) {
            boolean isTitle = hasTitle && i == 0;
            double size = isTitle ? TITLE_SIZE * TextWidths.BOLD : TextWidths.SIZE;
            String style = isTitle ? "font-size=\"" + TITLE_SIZE + "\" font-weight=\"600\" " : "";
            for (String line : TextWidths.wrap(parts.get(i), size, width - 2.0 * MARGIN)) {
                bottom += 18;
                svg.text(MARGIN, bottom, "start", style + "fill=\"#1d2126\"", line);
            }
        }
        if (isEmpty()) {
            return drawEmpty(svg, width, bottom);
        }
        bottom += 6;
        for (PlotPanel panel : panels(width)) {
            bottom = panel.draw(svg, bottom);
        }
        return bottom;
    }

    private static double drawEmpty(Svg svg, int width, double top) {
        svg.text(width / 2.0, top + 60, "middle", "fill=\"#5c6570\"", "nothing was measured");
        return top + 120;
    }

    private List<PlotPanel> panels(int width) {
        Axis y = yAxis();
        PlotPanel.Frame frame = new PlotPanel.Frame(
                xAxis(PlotPanel.margin(yAxisName, y), width - RIGHT),
                y,
                xAxisName,
                yAxisName,
                categories.stream()
                        .map(name -> words.getOrDefault(xLabel + "=" + name, words.getOrDefault(name, name)))
                        .toList(),
                steps);
        return panels.entrySet().stream()
                .map(panel -> new PlotPanel(
                        frame, Legend.worded(panel.getKey(), words), Legend.ofDifferences(panel.getValue(), words)))
                .toList();
    }

    private Stream<Point> points() {
        return panels.values().stream().flatMap(List::stream).flatMap(Plot::measured);
    }

    private static Stream<Point> measured(Series line) {
        return line.points().stream().filter(point -> !Double.isNaN(point.y));
    }

    private Axis xAxis(double left, double right) {
        if (!categories.isEmpty()) {
            return new Axis(-0.5, categories.size() - 0.5, left, right, false);
        }
        boolean positive = logX && points().allMatch(p -> p.x > 0);
        DoubleSummaryStatistics values = points().flatMapToDouble(p -> DoubleStream.of(p.x, p.left, p.right))
                .filter(value -> Double.isFinite(value) && (value > 0 || !positive))
                .summaryStatistics();
        return Axis.around(values.getMin(), values.getMax(), left, right, positive);
    }

    private Axis yAxis() {
        // a bar that reaches 0 is cut off, and does not make the axis linear; nor does a 0 with a bar above it
        boolean positive =
                logY && points().allMatch(p -> p.y > 0 || (p.y == 0 && p.high > 0 && Double.isFinite(p.high)));
        double[] values = points().flatMapToDouble(p -> DoubleStream.of(p.y, p.low, p.high))
                .filter(Double::isFinite)
                .filter(value -> value > 0 || !positive)
                .toArray();
        double least = DoubleStream.of(values).min().orElse(0);
        double most = DoubleStream.of(values).max().orElse(1);
        if (top.isPresent()) {
            return logY && least > 0
                    ? new Axis(Math.min(least, top.get() / 2) / 1.15, top.get() * 1.15, 1, 0, true)
                    : new Axis(0, top.get() * 1.03, 1, 0, false);
        }
        if (positive && points().anyMatch(p -> p.y == 0)) {
            // room for the bar of a 0, which stands on the axis
            least /= 3;
        }
        return Axis.around(least, most, 1, 0, logY && least > 0);
    }
}
