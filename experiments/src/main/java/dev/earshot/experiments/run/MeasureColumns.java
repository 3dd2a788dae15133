package dev.earshot.experiments.run;

import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.UnseenFaults;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A column of {@code runs.csv} for each measure, with its value in the run. Earshot never reads them. */
@NullMarked
final class MeasureColumns {

    private final Map<Integer, SettingMeasures> settings = new HashMap<>();
    private final SortedSet<Measure> measures = new TreeSet<>(RunMeasures.ORDER);

    MeasureColumns(Collection<Run> runs) {
        runs.forEach(run -> settings.computeIfAbsent(run.setting(), any -> new SettingMeasures(() -> UnseenFaults.NONE))
                .add(run));
        settings.values().forEach(setting -> measures.addAll(setting.recorded()));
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
