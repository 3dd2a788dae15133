package dev.earshot.experiments.plot;

import dev.earshot.experiments.plot.PlotPanel.Series;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Shortens the names of lines, such as {@code n=3, loss=0.1}, to the settings and arguments in which they differ. */
@NullMarked
final class Legend {
    /** A comma before the next key; those within a value stand in parentheses. */
    private static final Pattern BETWEEN_SETTINGS = Pattern.compile(", (?=[a-z-]+=)(?![^(]*\\))");

    /** A model whose swept argument is left open, as in {@code timeout=phi(threshold *, window 1000)}. */
    private static final Pattern SWEPT = Pattern.compile("(?:[a-z-]+=)?(?:class:)?([\\w.$-]+)\\(([^()]*\\*[^()]*)\\)");

    private Legend() {}

    /** The lines, without the settings that all of them have, and with these words in place of the others. */
    static List<Series> ofDifferences(List<Series> lines, Map<String, String> words) {
        List<List<String>> settings = lines.stream().map(Legend::settings).toList();
        List<String> parts = settings.stream().flatMap(List::stream).distinct().toList();
        return lines.stream()
                .map(line -> new Series(
                        settings(line).stream()
                                .filter(part -> !part.contains("=")
                                        || !settings.stream().allMatch(it -> it.contains(part)))
                                .map(part -> words.getOrDefault(part, shortened(part, parts)))
                                .collect(Collectors.joining(", ")),
                        line.style(),
                        line.points()))
                .toList();
    }

    /** The name of a panel, with these words in place of its settings. */
    static String worded(String name, Map<String, String> words) {
        return BETWEEN_SETTINGS
                .splitAsStream(name)
                .map(part -> words.getOrDefault(part, part))
                .collect(Collectors.joining(", "));
    }

    private static List<String> settings(Series line) {
        return BETWEEN_SETTINGS.splitAsStream(line.name()).toList();
    }

    /** A swept model with only the arguments that tell it from others of its name. */
    private static String shortened(String part, List<String> all) {
        Matcher model = SWEPT.matcher(part);
        if (!model.matches()) {
            return part;
        }
        List<List<String>> namesakes = all.stream()
                .map(SWEPT::matcher)
                .filter(other -> other.matches() && other.group(1).equals(model.group(1)))
                .map(Legend::arguments)
                .toList();
        List<String> own = arguments(model);
        String differing = IntStream.range(0, own.size())
                .filter(i -> namesakes.stream()
                        .anyMatch(it -> it.size() != own.size() || !it.get(i).equals(own.get(i))))
                .mapToObj(own::get)
                .collect(Collectors.joining(", "));
        return model.group(1) + (differing.isEmpty() ? "" : "(" + differing + ")");
    }

    private static List<String> arguments(Matcher model) {
        return List.of(model.group(2).split(", *", -1));
    }
}
