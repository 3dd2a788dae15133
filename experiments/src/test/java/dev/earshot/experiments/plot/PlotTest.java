package dev.earshot.experiments.plot;

import static dev.earshot.experiments.plot.LineStyle.NEUTRAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.plot.Plot.Point;
import java.awt.geom.Rectangle2D;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class PlotTest {
    private static Document parsed(String svg) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void ticks_are_round_numbers_within_the_axis() {
        assertThat(new Axis(0, 53, 0, 100, false).ticks()).containsExactly(0.0, 20.0, 40.0);
        assertThat(new Axis(0.9, 60, 0, 100, true).ticks()).containsExactly(1.0, 2.0, 5.0, 10.0, 20.0, 50.0);
        assertThat(new Axis(0.9, 6e5, 0, 100, true).ticks()).containsExactly(1.0, 10.0, 100.0, 1e3, 1e4, 1e5);
    }

    @Test
    void an_axis_puts_values_where_they_belong() {
        assertThat(new Axis(0, 10, 100, 0, false).at(2.5)).isEqualTo(75);
        assertThat(new Axis(1, 100, 0, 100, true).at(10)).isEqualTo(50);
    }

    @Test
    void the_ticks_of_an_axis_have_one_format() {
        assertThat(labels(0, 1, false)).isEqualTo("0.0 0.2 0.4 0.6 0.8 1.0");
        assertThat(labels(0, 16_000, false)).isEqualTo("0 5,000 10,000 15,000");
        assertThat(labels(0.0009, 1, true)).isEqualTo("0.001 0.01 0.1 1");
        assertThat(labels(21, 44, true)).isEqualTo("25 30 35 40");
    }

    private static String labels(double low, double high, boolean logarithmic) {
        Axis axis = new Axis(low, high, 0, 100, logarithmic);
        return axis.ticks().stream().map(axis::label).collect(Collectors.joining(" "));
    }

    @Test
    void categories_are_not_joined_by_lines_and_are_named_in_the_data() {
        Plot plot = new Plot("t", "x", "ms")
                .line("", "a", NEUTRAL, List.of(new Plot.Point(0, 2, 1, 3), new Plot.Point(1, 0.5)));

        assertThat(plot.svg()).containsPattern("[0-9]L[0-9]");
        assertThat(plot.over(List.of("f(1, 2)", "g")).svg()).doesNotContainPattern("[0-9]L[0-9]");
        assertThat(plot.csv()).isEqualTo("panel,line,x,ms,low,high\n,a,\"f(1, 2)\",2,1,3\n,a,g,0.5,0.5,0.5\n");
    }

    @Test
    void what_is_not_finite_is_left_out_and_names_do_not_become_markup() throws Exception {
        String svg = new Plot("a < b & \"c\"", "x", "y")
                .line(
                        "",
                        "<script>",
                        NEUTRAL,
                        List.of(new Point(1, 1, 0.5, Double.POSITIVE_INFINITY), new Point(2, Double.NaN)))
                .line("", "b", NEUTRAL, List.of(new Point(1, Double.POSITIVE_INFINITY), new Point(3, 2)))
                .logarithmicX()
                .logarithmicY()
                .svg();

        Document document = parsed(svg);
        assertThat(document.getElementsByTagName("script").getLength()).isZero();
        assertThat(svg).doesNotContain("NaN", "Infinity");
        assertThat(svg).contains("x (log)", "y (log)", "a &lt; b &amp; &quot;c&quot;");
    }

    @Test
    void what_is_undecided_is_a_cross_at_the_upper_edge_where_no_line_leads() throws Exception {
        String some = new Plot("t", "x", "y")
                .line(
                        "",
                        "",
                        NEUTRAL,
                        List.of(
                                new Point(1, 5),
                                new Point(2, Double.POSITIVE_INFINITY),
                                new Point(3, 7),
                                new Point(4, 8)))
                .svg();
        String none = new Plot("t", "x", "y")
                .line("", "", NEUTRAL, List.of(new Point(1, Double.POSITIVE_INFINITY)))
                .svg();

        parsed(some);
        parsed(none);
        assertThat(some.split("l8 8m0 -8l-8 8", -1)).hasSize(2);
        // a line that ends before the cross, and another one after it
        assertThat(some).contains("\u00d7 undecided").containsPattern("d=\"M[0-9. ]+M[0-9. ]+L[0-9. ]+\"");
        assertThat(none)
                .contains("l8 8m0 -8l-8 8", "\u00d7 undecided")
                .doesNotContain("nothing was measured", "NaN", "Infinity");
    }

    @Test
    void the_crosses_of_lines_that_are_undecided_at_one_place_do_not_hide_each_other() {
        List<Point> points = List.of(new Point(1, 5), new Point(2, Double.POSITIVE_INFINITY));
        String svg = new Plot("t", "x", "y")
                .line("", "a", NEUTRAL, points)
                .line("", "b", NEUTRAL, points)
                .svg();

        List<Double> heights = Pattern.compile(" ([0-9.]+)l8 8m0 -8l-8 8")
                .matcher(svg)
                .results()
                .map(cross -> Double.valueOf(cross.group(1)))
                .toList();

        assertThat(heights).hasSize(2);
        assertThat(heights.get(0) - heights.get(1)).isGreaterThan(8);
    }

    @Test
    void a_plot_without_points_says_so() throws Exception {
        String svg = new Plot("t", "x", "y").line("", "a", NEUTRAL, List.of()).svg();

        parsed(svg);
        assertThat(svg).contains("nothing was measured");
    }

    private static List<Element> texts(String svg) throws Exception {
        NodeList all = parsed(svg).getElementsByTagName("text");
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .toList();
    }

    @Test
    void panels_have_the_same_axes() throws Exception {
        Plot plot = new Plot("t", "across", "up");
        for (int i = 0; i < 11; i++) {
            plot.line("panel " + i / 4, "line " + i, LineStyle.numbered(i % 4), List.of(new Point(1, 10 * i)));
        }

        List<String> texts =
                texts(plot.svg()).stream().map(Element::getTextContent).toList();

        assertThat(texts).filteredOn("across"::equals).hasSize(3);
        assertThat(texts).filteredOn("100"::equals).hasSize(3);
        assertThat(texts).filteredOn(text -> text.startsWith("line ")).hasSize(11);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 12, 70})
    void long_texts_are_whole_and_inside_the_picture_and_do_not_overlap(int categories) throws Exception {
        String words = "backoff(100ms, factor 2, cap 2s) ".repeat(4);
        String svg = new Plot("Title " + words + "· " + "W".repeat(90), words, words)
                .over(Collections.nCopies(categories, "backoff(100ms, factor 2, cap 2s)"))
                .line(words, words, NEUTRAL, List.of(new Point(0, 1e-5), new Point(0, Double.POSITIVE_INFINITY)))
                .line(words, "short", NEUTRAL, List.of(new Point(0, 2e-5)))
                .svg();

        Element root = parsed(svg).getDocumentElement();
        Rectangle2D picture = new Rectangle2D.Double(0, 0, number(root, "width"), number(root, "height"));
        List<Rectangle2D> boxes = new ArrayList<>();
        StringBuilder all = new StringBuilder();
        for (Element text : texts(svg)) {
            Rectangle2D box = box(text);
            assertThat(picture.contains(box)).as(text.getTextContent()).isTrue();
            assertThat(boxes).as(text.getTextContent()).noneMatch(box::intersects);
            boxes.add(box);
            all.append(text.getTextContent().replace(" ", ""));
        }
        assertThat(all.toString().split("backoff\\(100ms,factor2,cap2s\\)", -1)).hasSize(5 * 4 + categories + 1);
        assertThat(all).contains("W".repeat(90));
    }

    private static double number(Element element, String attribute) {
        return Double.parseDouble(element.getAttribute(attribute));
    }

    private static Rectangle2D box(Element text) {
        double size = text.hasAttribute("font-size") ? number(text, "font-size") : TextWidths.SIZE;
        double width = TextWidths.width(text.getTextContent(), size)
                * (text.hasAttribute("font-weight") ? TextWidths.BOLD : 1);
        double before = width * List.of("start", "middle", "end").indexOf(text.getAttribute("text-anchor")) / 2;
        double x = number(text, "x");
        double y = number(text, "y");
        return text.hasAttribute("transform")
                ? new Rectangle2D.Double(x - 0.8 * size, y + before - width, size, width)
                : new Rectangle2D.Double(x - before, y - 0.8 * size, width, size);
    }

    @Test
    void a_drawing_names_its_quantity_and_what_differs_while_the_csv_keeps_its_columns() {
        List<Plot.Point> points = List.of(new Plot.Point(1, 2));
        Plot plot = new Plot("t", "x", "ms")
                .namingY("latency in ms")
                .line("", "n=3, timeout=backoff(5ms, cap=1s), loss=0", NEUTRAL, points)
                .line("", "n=3, timeout=backoff(9ms, cap=1s), loss=0", NEUTRAL, points);

        assertThat(plot.svg())
                .contains(">latency in ms", ">timeout=backoff(5ms, cap=1s)<")
                .doesNotContain("n=3", "loss=0");
        assertThat(plot.csv()).startsWith("panel,line,x,ms,low,high\n,\"n=3, timeout=");
    }
}
