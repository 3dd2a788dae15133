package dev.earshot.experiments.report;

import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** What reports say of sidelined members. They say nothing if nobody was sidelined. */
@NullMarked
public final class SidelinedLines {
    private SidelinedLines() {}

    /** Returns the line on the runs of one setting, as in {@code sidelined: p0, in 770 of the instances}. */
    public static Optional<String> of(ResultOrigins origins) {
        return origins.sidelined().isEmpty()
                ? Optional.empty()
                : Optional.of("stragglers excluded: "
                        + ToldResults.names(origins.sidelined().members()) + ", in "
                        + (origins.isComplete() ? "" : "at least ")
                        + origins.sidelined().instances()
                        + " of the instances");
    }

    /** Returns that line, ending with whose instances they are, as in {@code of the second}. */
    public static Optional<String> of(ResultOrigins origins, String whose) {
        return of(origins).map(line -> line + " of " + whose);
    }

    /** Returns a line for each set of members that some of the settings sidelined. It names these, if there are several. */
    public static <S> List<String> ofSettings(
            Collection<S> settings, Function<S, ResultOrigins> origins, Function<S, String> name) {
        Map<PidSet, List<S>> byMembers = new LinkedHashMap<>();
        for (S setting : settings) {
            byMembers
                    .computeIfAbsent(origins.apply(setting).sidelined().members(), members -> new ArrayList<>())
                    .add(setting);
        }
        List<String> lines = new ArrayList<>();
        for (List<S> alike : byMembers.values()) {
            ResultOrigins sum = alike.stream().map(origins).reduce(ResultOrigins.NONE, ResultOrigins::plus);
            String whose = alike.size() == settings.size()
                    ? "all settings"
                    : ToldResults.enumeration(alike.stream().map(name).toList(), alike.size());
            (settings.size() == 1 ? of(sum) : of(sum, whose)).ifPresent(lines::add);
        }
        return lines;
    }
}
