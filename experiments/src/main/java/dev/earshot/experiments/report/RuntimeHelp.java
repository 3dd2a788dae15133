package dev.earshot.experiments.report;

import dev.earshot.experiments.outcome.ResultOrigins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What reports say of the runtime's help: its rules, and the counts of overridden timeouts, {@link SidelinedLines} and
 * {@link ToldResults}. A count of 0 is left out.
 */
@NullMarked
public final class RuntimeHelp {
    private static final String PLAIN = "plain";

    private RuntimeHelp() {}

    /** The lines on all kinds of help. */
    public static List<String> lines(ResultOrigins origins) {
        return lines(origins, SidelinedLines.of(origins).stream().toList());
    }

    /** The same for the sum of several settings, with these {@linkplain SidelinedLines#ofSettings lines on sidelining}. */
    public static List<String> lines(ResultOrigins origins, List<String> sidelined) {
        return Stream.of(timeoutLines(origins), sidelined, ToldResults.lines(origins))
                .flatMap(List::stream)
                .toList();
    }

    /** The lines on overridden timeouts, and on the fallbacks among them. */
    public static List<String> timeoutLines(ResultOrigins origins) {
        return Stream.concat(overrides(origins).stream(), fallbacks(origins).stream())
                .toList();
    }

    /** Empty if the line on fallbacks says it all. */
    private static Optional<String> overrides(ResultOrigins origins) {
        if (!origins.countsOverrides()) {
            return Optional.of(
                    "overridden: " + (origins.overridden() == 0 ? "unknown" : "at least " + origins.overridden())
                            + ", since " + uncounted(origins));
        }
        return origins.overridden() > origins.fellBack()
                ? Optional.of("overridden: " + overridden(origins))
                : Optional.empty();
    }

    private static String overridden(ResultOrigins origins) {
        return "in " + count(origins.overridden(), "instance") + ", timeouts were changed or rounds held back";
    }

    private static String uncounted(ResultOrigins origins) {
        return count(origins.runsWithoutOverrides(), "run")
                + " did not count where timeouts were changed or rounds held back";
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /**
     * The line that names the rules under which settings were measured. No count can say whether they mattered: a process
     * that goes quiet after its decision changes no timeout, and may still make a tail six times as long.
     */
    public static String rules(List<String> names) {
        return "rules: " + String.join(", ", names)
                + (names.contains(PLAIN) ? "" : "; to measure the timeout alone, use --set rules=" + PLAIN);
    }

    private static Optional<String> fallbacks(ResultOrigins origins) {
        return origins.fellBack() == 0
                ? Optional.empty()
                : Optional.of("fallback: " + (origins.isComplete() ? "" : "at least ") + fellBack(origins));
    }

    private static String fellBack(ResultOrigins origins) {
        return count(origins.fellBack(), "instance") + " fell back to timed rounds";
    }

    /** How many of so many proposed instances fell back, for a cell of a table. */
    public static String share(ResultOrigins origins, long proposed) {
        return origins.isComplete() ? origins.fellBack() + " of " + proposed : "unknown";
    }

    /** The sentence that says what help one side of a comparison had; empty if it had none. */
    public static Optional<String> sentence(String subject, ResultOrigins origins) {
        List<String> kinds = new ArrayList<>();
        if (origins.fellBack() > 0) {
            kinds.add(fellBack(origins));
        }
        if (origins.overridden() > origins.fellBack()) {
            kinds.add(overridden(origins));
        }
        if (origins.told() > 0) {
            kinds.add(origins.told() + " of " + (origins.told() + origins.computed())
                    + " results were forwarded decisions");
        }
        if (!origins.countsOverrides()) {
            kinds.add(uncounted(origins));
        }
        return kinds.isEmpty() ? Optional.empty() : Optional.of(subject + ": " + String.join(", and ", kinds));
    }

    /** The keys for the last line of an answer. */
    public static Map<String, Object> resultKeys(ResultOrigins origins) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (origins.fellBack() > 0) {
            keys.put("fell_back", origins.fellBack());
        }
        keys.putAll(ToldResults.resultKeys(origins));
        if (origins.overridden() > 0 && origins.countsOverrides()) {
            keys.put("overridden", origins.overridden());
        }
        if (!origins.sidelined().isEmpty()) {
            keys.put("sidelined", origins.sidelined().instances());
        }
        return keys;
    }
}
