package dev.earshot.experiments.run;

import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureSum;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The measures of one run. Their stored form is the column {@code measures} of {@code docs/formats/experiment.md}.
 *
 * @param instances how many instances the run had after its warm-up
 */
@NullMarked
public record RunMeasures(long instances, Map<Measure, MeasureSum> sums) {
    /** The order of columns: the researcher's own measures first. */
    public static final Comparator<Measure> ORDER =
            Comparator.comparing(Measure::isBuiltIn).thenComparing(Measure::label);

    private static final String VERSION = "m1 ";
    private static final Pattern SUM = Pattern.compile("([^=]+)=(mean|events|share) (\\S+)/([0-9]+)");

    /** Copies the map, and sorts it. */
    public RunMeasures {
        SortedMap<Measure, MeasureSum> sorted = new TreeMap<>(ORDER);
        sorted.putAll(sums);
        sums = Collections.unmodifiableSortedMap(sorted);
    }

    /** @throws NumberFormatException if the text is not one that {@link #text} gives */
    static RunMeasures parse(String text) {
        if (!text.startsWith(VERSION)) {
            throw new NumberFormatException("'" + text + "' are no measures");
        }
        String[] parts = text.substring(VERSION.length()).split(";", -1);
        Map<Measure, MeasureSum> sums = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            Matcher sum = SUM.matcher(parts[i]);
            if (!sum.matches() || !Double.isFinite(Double.parseDouble(sum.group(3)))) {
                throw new NumberFormatException("'" + parts[i] + "' is no measure");
            }
            sums.put(
                    new Measure(sum.group(1)),
                    new MeasureSum(
                            MeasureSum.Kind.valueOf(sum.group(2).toUpperCase(Locale.ROOT)),
                            Double.parseDouble(sum.group(3)),
                            Long.parseLong(sum.group(4))));
        }
        return new RunMeasures(Long.parseLong(parts[0]), sums);
    }

    /** As in {@code m1 2000;mistakes=events 31/2000;timeout-ms=mean 160000/4000}. */
    String text() {
        StringJoiner text = new StringJoiner(";").add(VERSION + instances);
        sums.forEach((measure, sum) -> text.add(measure.label() + "="
                + sum.kind().name().toLowerCase(Locale.ROOT) + " " + Rows.number(sum.total()) + "/" + sum.count()));
        return text.toString();
    }
}
