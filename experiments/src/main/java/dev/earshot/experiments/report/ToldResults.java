package dev.earshot.experiments.report;

import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What every report says of told results. It says nothing if it is known that there were none. */
@NullMarked
public final class ToldResults {
    /** Further processes are only counted. */
    private static final int MOST_NAMES = 8;

    private static final String UNKNOWN = "unknown";

    private ToldResults() {}

    /** The {@link #count}, and the note on the processes that were {@link #onlyTold}. */
    static List<String> lines(ResultOrigins origins) {
        return Stream.concat(count(origins).stream(), onlyTold(origins.onlyTold(), "").stream())
                .toList();
    }

    /** The line that says how many results were told. */
    public static Optional<String> count(ResultOrigins origins) {
        long told = origins.told();
        if (!origins.isComplete()) {
            long runs = origins.uncountedRuns();
            return Optional.of("forwarded: " + (told == 0 ? UNKNOWN : "at least " + told) + ", since "
                    + runs + (runs == 1 ? " run" : " runs") + " did not count the results that came from another"
                    + " process");
        }
        return told == 0
                ? Optional.empty()
                : Optional.of("forwarded: " + share(origins) + " results came from another process");
    }

    /** How many results were told, for a cell of a table. */
    public static String share(ResultOrigins origins) {
        return origins.isComplete() ? origins.told() + " of " + (origins.told() + origins.computed()) : UNKNOWN;
    }

    /**
     * The note on the processes that got all their results by being told.
     *
     * @param where begins the sentence, as in {@code "in the runs of (n=4), "}; may be empty
     */
    public static Optional<String> onlyTold(PidSet processes, String where) {
        if (processes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("note: " + where + names(processes)
                + (processes.size() == 1
                        ? " never computed a result itself, and only took forwarded decisions; it may have lagged"
                                + " behind, or the algorithm may not let it decide"
                        : " never computed a result themselves, and only took forwarded decisions; they may have"
                                + " lagged behind, or the algorithm may not let them decide"));
    }

    /** At least one process, as in {@code p1, p2 and p3}. */
    public static String names(PidSet processes) {
        return enumeration(processes.stream().map(Pid::toString).toList(), MOST_NAMES);
    }

    /** At least one name, of which those after the first few are only counted. */
    static String enumeration(List<String> names, int most) {
        if (names.size() == 1) {
            return names.get(0);
        }
        int leading = names.size() > most ? most : names.size() - 1;
        return String.join(", ", names.subList(0, leading)) + " and "
                + (names.size() > most ? (names.size() - most) + " more" : names.get(leading));
    }

    /** The keys for the last line of an answer: the results that were told, and the runs that did not count them. */
    static Map<String, Object> resultKeys(ResultOrigins origins) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (origins.told() > 0) {
            keys.put("told", origins.told());
        }
        if (!origins.isComplete()) {
            keys.put("uncounted", origins.uncountedRuns());
        }
        return keys;
    }

    /** The figures for a program; null unless every run was counted. */
    public static @Nullable Map<String, Object> data(ResultOrigins origins) {
        if (!origins.isComplete()) {
            return null;
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("computed", counted("results", origins.computed(), origins.computedBy()));
        data.put("told", counted("results", origins.told(), origins.toldTo()));
        data.put("fell_back", origins.fellBack());
        if (origins.countsOverrides()) {
            data.put("overridden", origins.overridden());
        }
        data.put(
                "sidelined",
                counted(
                        "instances",
                        origins.sidelined().instances(),
                        origins.sidelined().members()));
        return data;
    }

    private static Map<String, Object> counted(String unit, long count, PidSet processes) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put(unit, count);
        data.put("processes", processes.stream().map(Pid::toString).toList());
        return data;
    }
}
