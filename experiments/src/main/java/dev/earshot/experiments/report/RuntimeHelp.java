package dev.earshot.experiments.report;

import dev.earshot.experiments.outcome.ResultOrigins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What reports say of the runtime's help: timed rounds and {@link ToldResults}. Without help they say nothing. */
@NullMarked
public final class RuntimeHelp {
    private RuntimeHelp() {}

    /** The lines on both kinds of help. */
    public static List<String> lines(ResultOrigins origins) {
        return Stream.concat(fallbacks(origins).stream(), ToldResults.lines(origins).stream())
                .toList();
    }

    /** The line that says how many instances fell back. */
    public static Optional<String> fallbacks(ResultOrigins origins) {
        return origins.fellBack() == 0
                ? Optional.empty()
                : Optional.of("fallback: " + (origins.isComplete() ? "" : "at least ") + fellBack(origins));
    }

    private static String fellBack(ResultOrigins origins) {
        return origins.fellBack() + (origins.fellBack() == 1 ? " instance" : " instances")
                + " fell back to timed rounds";
    }

    /** How many of so many proposed instances fell back, for a cell of a table. */
    public static String share(ResultOrigins origins, long proposed) {
        return origins.isComplete() ? origins.fellBack() + " of " + proposed : "unknown";
    }

    /** The warning that a setting which came out best had help. */
    public static Optional<String> warning(String winner, ResultOrigins origins) {
        return sentence(winner, origins)
                .filter(any -> origins.fellBack() + origins.told() > 0)
                .map(help -> "warning: " + help + "; to measure it without help, use --set rules=plain");
    }

    /** The sentence that says what help a setting had. */
    public static Optional<String> sentence(String subject, ResultOrigins origins) {
        List<String> kinds = new ArrayList<>();
        if (origins.fellBack() > 0) {
            kinds.add(fellBack(origins));
        }
        if (origins.told() > 0) {
            kinds.add(origins.told() + " of " + (origins.told() + origins.computed()) + " results were told");
        }
        return kinds.isEmpty()
                ? Optional.of(subject + " may have had help from the runtime, which its runs did not count")
                        .filter(any -> !origins.isComplete())
                : Optional.of(subject + " had help from the runtime: " + String.join(", and ", kinds));
    }

    /** The keys for the last line of an answer. */
    public static Map<String, Object> resultKeys(ResultOrigins origins) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (origins.fellBack() > 0) {
            keys.put("fell_back", origins.fellBack());
        }
        keys.putAll(ToldResults.resultKeys(origins));
        return keys;
    }
}
