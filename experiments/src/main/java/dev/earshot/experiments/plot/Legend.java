package dev.earshot.experiments.plot;

import dev.earshot.experiments.plot.PlotPanel.Series;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Shortens the names of lines, such as {@code n=3, loss=0.1}, to the settings in which they differ. */
@NullMarked
final class Legend {
    /** A comma before the next key; those within a value stand in parentheses. */
    private static final Pattern BETWEEN_SETTINGS = Pattern.compile(", (?=[a-z-]+=)(?![^(]*\\))");

    private Legend() {}

    /** The lines, without the settings that all of them have. */
    static List<Series> ofDifferences(List<Series> lines) {
        List<List<String>> settings = lines.stream().map(Legend::settings).toList();
        return lines.stream()
                .map(line -> new Series(
                        settings(line).stream()
                                .filter(part -> !part.contains("=")
                                        || !settings.stream().allMatch(it -> it.contains(part)))
                                .collect(Collectors.joining(", ")),
                        line.style(),
                        line.points()))
                .toList();
    }

    private static List<String> settings(Series line) {
        return BETWEEN_SETTINGS.splitAsStream(line.name()).toList();
    }
}
