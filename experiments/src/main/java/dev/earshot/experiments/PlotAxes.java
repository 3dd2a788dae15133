package dev.earshot.experiments;

import dev.earshot.experiments.statistics.Statistic;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a study wants on the axes of its main plot, and which other plots.
 *
 * @param x empty for the values of the study's {@code x}
 * @param y empty for its goal
 * @param xWords the name of the x axis; empty for the usual one
 * @param yWords the same for y
 * @param legend the words for labels such as {@code close=all}, in all plots
 * @param all whether the report has every plot, and not only the main ones
 */
@NullMarked
public record PlotAxes(
        Optional<Statistic> x,
        Optional<Statistic> y,
        String xWords,
        String yWords,
        Map<String, String> legend,
        boolean all) {
    /** Copies the map. */
    public PlotAxes {
        legend = Map.copyOf(legend);
    }

    /** Whether the study asks for a certain figure, by its axes or its words. */
    public boolean isDesigned() {
        return x.isPresent() || y.isPresent() || !xWords.isEmpty() || !yWords.isEmpty() || !legend.isEmpty();
    }

    /** Those that the study names. */
    public Stream<Statistic> named() {
        return Stream.concat(y.stream(), x.stream());
    }
}
