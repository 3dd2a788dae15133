package dev.earshot.experiments.report;

import dev.earshot.experiments.outcome.ResultOrigins;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What reports say of the runtime's help: overridden timeouts, {@link SidelinedLines} and {@link ToldResults}.
 * Without help they say nothing.
 */
@NullMarked
public final class RuntimeHelp {
    private static final String REMEDY = "; to measure it without help, use --set rules=plain";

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

    /** The name of a row of a ranking, with a mark if it had help. */
    public static String marked(String name, ResultOrigins origins) {
        return origins.isHelped() ? name + " (helped)" : name;
    }

    /** The line that explains the marks; empty if no setting had help. */
    public static Optional<String> legend(Collection<SettingSummary> settings) {
        long helped = settings.stream().filter(it -> it.origins().isHelped()).count();
        return helped == 0
                ? Optional.empty()
                : Optional.of("helped: " + helped + " of " + count(settings.size(), "setting")
                        + " had help from the runtime; to measure the timeout alone, use --set rules=plain");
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

    /** The warning that a setting which came out best had help. */
    public static Optional<String> warning(String winner, ResultOrigins origins) {
        return sentence(winner, origins).filter(any -> origins.isHelped()).map(help -> "warning: " + help);
    }

    /** The sentence that says what help a setting had, and how to measure it without. */
    public static Optional<String> sentence(String subject, ResultOrigins origins) {
        List<String> kinds = new ArrayList<>();
        if (origins.fellBack() > 0) {
            kinds.add(fellBack(origins));
        }
        if (origins.overridden() > origins.fellBack()) {
            kinds.add(overridden(origins));
        }
        if (origins.told() > 0) {
            kinds.add(origins.told() + " of " + (origins.told() + origins.computed()) + " results were told");
        }
        if (!kinds.isEmpty()) {
            return Optional.of(subject + " had help from the runtime: " + String.join(", and ", kinds)
                    + (origins.countsOverrides() ? "" : "; " + uncounted(origins)) + REMEDY);
        }
        return origins.countsOverrides()
                ? Optional.empty()
                : Optional.of(subject + " may have had help from the runtime"
                        + (origins.isComplete() ? ": " + uncounted(origins) : ", which its runs did not count"));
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
