package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.plot.LineStyle;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Which keys of an experiment tell its plots, panels and lines apart, and what the colours of its report mean.
 *
 * <p>A colour stands for values of the line keys or, if there are none, for a value of x. With n and loss beside the x
 * timeout, for example, each n is a panel and each loss a colour. Where one setting of these has a curve for each
 * timeout, each timeout is a colour.
 */
@NullMarked
final class PlotLayout {
    /** The values of several keys share a panel only if they make at most this many lines. */
    private static final int MAX_COMBINED_LINES = 5;

    private final Experiment experiment;
    private final List<GridAxis> others;
    private final int firstPanelKey;
    private final int firstLineKey;

    PlotLayout(Experiment experiment) {
        this.experiment = experiment;
        this.others = experiment.besideX();
        int first = 0;
        while (combinationsFrom(first) > LineStyle.COUNT) {
            first++;
        }
        this.firstPanelKey = first;
        while (first < others.size() - 1 && combinationsFrom(first) > MAX_COMBINED_LINES) {
            first++;
        }
        this.firstLineKey = first;
    }

    private int combinationsFrom(int first) {
        return others.stream().skip(first).mapToInt(key -> key.values().size()).reduce(1, (a, b) -> a * b);
    }

    /** The varied keys other than x: those of files, then of panels, then of lines. */
    List<GridAxis> others() {
        return others;
    }

    List<GridAxis> fileKeys() {
        return others.subList(0, firstPanelKey);
    }

    List<GridAxis> keysWithinFile() {
        return others.subList(firstPanelKey, others.size());
    }

    List<GridAxis> panelKeys() {
        return others.subList(firstPanelKey, firstLineKey);
    }

    /** The main plot is one file, so it has panels where the others have files. */
    List<GridAxis> mainPanelKeys() {
        return others.subList(0, firstLineKey);
    }

    List<GridAxis> lineKeys() {
        return others.subList(firstLineKey, others.size());
    }

    /** The style of the line along x on which the setting lies. */
    LineStyle line(SettingSummary setting) {
        int number = 0;
        for (GridAxis key : lineKeys()) {
            number = number * key.values().size() + index(setting, key);
        }
        return lineKeys().isEmpty() ? LineStyle.NEUTRAL : LineStyle.numbered(number);
    }

    /** Whether a panel has room for a curve of each value of x. */
    boolean fitsAllCurves() {
        return experiment.x().values().size() <= LineStyle.COUNT;
    }

    /** The style of the setting's own curve among those of other values of x. Of many values, only some have one. */
    Optional<LineStyle> curve(SettingSummary setting) {
        int all = experiment.x().values().size();
        int shown = Math.min(all, LineStyle.COUNT);
        return IntStream.range(0, shown)
                .filter(i -> i * (all - 1) / Math.max(1, shown - 1) == index(setting, experiment.x()))
                .mapToObj(LineStyle::numbered)
                .findFirst();
    }

    private static int index(SettingSummary setting, GridAxis axis) {
        return axis.values().indexOf(axis.valueIn(setting.setting()));
    }
}
