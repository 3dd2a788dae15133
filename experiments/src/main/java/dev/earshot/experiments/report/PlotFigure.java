package dev.earshot.experiments.report;

import dev.earshot.experiments.plot.Plot;
import dev.earshot.specs.engine.plumbing.XmlText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A plot as a figure of the page. Each panel is a picture of its own, so that panels wrap and do not shrink. */
@NullMarked
final class PlotFigure {
    /** Three fit across the page, and one across a phone. */
    private static final int PANEL_WIDTH = 400;

    private static final int LARGE_WIDTH = 760;

    private static final Pattern NAME = Pattern.compile("<figure id=\"plot-([\\w.-]+)\">");

    private PlotFigure() {}

    /** The names of the plots of a page. */
    static List<String> namesIn(String page) {
        return NAME.matcher(page).results().map(figure -> figure.group(1)).toList();
    }

    static String of(String name, Plot plot) {
        return figure(name, plot, panels("panels", plot.panelSvgs(PANEL_WIDTH)));
    }

    /** A single panel is drawn in two sizes, of which the style sheet shows one. */
    static String ofMain(Plot plot) {
        List<String> small = plot.panelSvgs(PANEL_WIDTH);
        return figure(
                "main",
                plot,
                small.size() > 1
                        ? panels("panels", small)
                        : panels("panels large", plot.panelSvgs(LARGE_WIDTH)) + panels("panels small", small));
    }

    private static String panels(String style, List<String> pictures) {
        return "<div class=\"" + style + "\">" + String.join("", pictures) + "</div>";
    }

    private static String figure(String name, Plot plot, String panels) {
        String caption = plot.titles().stream()
                .map(title -> "<span>" + XmlText.content(title) + "</span>")
                .collect(Collectors.joining());
        return "<figure id=\"plot-" + XmlText.content(name) + "\"><figcaption>" + caption + "</figcaption>" + panels
                + "</figure>\n";
    }
}
