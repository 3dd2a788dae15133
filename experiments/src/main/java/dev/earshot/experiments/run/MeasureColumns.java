package dev.earshot.experiments.run;

import dev.earshot.experiments.statistics.Measure;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The last columns of {@code runs.csv}: one for each measure, with its value in the run. Earshot never reads them. */
@NullMarked
final class MeasureColumns {
    private static final Pattern NAMES = Pattern.compile("," + Measure.PREFIX + ".*");

    private final Map<Integer, SettingMeasures> settings = new HashMap<>();
    private final SortedSet<Measure> measures = new TreeSet<>(RunMeasures.ORDER);

    MeasureColumns(Collection<Run> runs) {
        runs.forEach(run -> settings.computeIfAbsent(run.setting(), any -> new SettingMeasures())
                .add(run));
        settings.values().forEach(setting -> measures.addAll(setting.recorded()));
    }

    /** A header without these columns. */
    static String removedFrom(String header) {
        return NAMES.matcher(header).replaceFirst("");
    }

    /** Their names, each after a comma. No name needs quotes. */
    String header() {
        return measures.stream().map(measure -> "," + measure.name()).collect(Collectors.joining());
    }

    /** Their values in one of the runs, each after a comma. */
    String row(Run run) {
        SettingMeasures setting = Objects.requireNonNull(settings.get(run.setting()));
        return measures.stream()
                .map(measure -> run.measured()
                        .measures()
                        .map(all -> "," + Rows.number(setting.sum(measure, all).value()))
                        .orElse(","))
                .collect(Collectors.joining());
    }
}
