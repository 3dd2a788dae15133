package dev.earshot.experiments;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the key {@code legend}, whose values are such as {@code close=all as swift rounds}. */
@NullMarked
final class LegendWords {
    private static final Pattern ENTRY = Pattern.compile("(.+?) as (.+)");

    private LegendWords() {}

    /**
     * The words by the labels that they replace.
     *
     * @throws IllegalArgumentException if a value has another form, or no plot of the experiment can have its label
     */
    static Map<String, String> of(List<String> values, Experiment experiment) {
        Map<String, String> words = new HashMap<>();
        Set<String> labels = values.isEmpty() ? Set.of() : labels(experiment);
        for (String value : values) {
            Matcher entry = ENTRY.matcher(value.strip());
            if (!entry.matches()) {
                throw new IllegalArgumentException(
                        "'" + value + "' is not understood; expected a label and its words, such as loss=0.1 as lossy");
            } else if (!labels.contains(entry.group(1))) {
                throw new IllegalArgumentException("no line or panel has the label '" + entry.group(1)
                        + "'; the labels are '" + String.join("', '", labels) + "'");
            } else if (words.put(entry.group(1), entry.group(2)) != null) {
                throw new IllegalArgumentException("'" + entry.group(1) + "' has words twice");
            }
        }
        return words;
    }

    private static Set<String> labels(Experiment experiment) {
        Set<String> labels = new LinkedHashSet<>();
        GridAxis x = experiment.x();
        for (Setting setting : experiment.settings()) {
            experiment.besideX().forEach(axis -> labels.add(axis.labelOf(setting)));
        }
        experiment.settings().forEach(setting -> labels.add(x.labelOf(setting)));
        // a plot along an argument, or against a statistic, has a line for each family of values
        for (GridAxis argument : experiment.arguments()) {
            if (argument.key() == x.key()) {
                labels.addAll(argument.rest().values());
                labels.addAll(x.values());
            }
        }
        if (experiment.plot().x().isPresent()) {
            labels.add("fixed " + x.name());
            labels.addAll(x.values());
        }
        return labels;
    }
}
