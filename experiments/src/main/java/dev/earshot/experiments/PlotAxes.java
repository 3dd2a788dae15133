package dev.earshot.experiments;

import dev.earshot.experiments.statistics.Statistic;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a study wants on the axes of its main plot.
 *
 * @param x empty for the values of the study's {@code x}
 * @param y empty for its goal
 */
@NullMarked
public record PlotAxes(Optional<Statistic> x, Optional<Statistic> y) {
    /** Those that the study names. */
    public Stream<Statistic> named() {
        return Stream.concat(y.stream(), x.stream());
    }
}
