package dev.earshot.experiments;

import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * The runs to execute: every combination of the values of all keys, each some number of times.
 *
 * @param name a short name
 * @param question what it is to answer; may be empty
 * @param axes the values of each key, in the order of {@link Key}
 * @param arguments the named arguments that these values sweep
 * @param repetitions how many runs each setting has at most
 * @param seed from which all seeds come
 * @param until when a setting may have fewer runs
 * @param x the key or argument along which plots are drawn
 * @param goal by which the values of x are ranked
 * @param plot what the main plot shows
 * @param settings all combinations, with the last key varying fastest
 * @param origins hashes of the code and user files that the runs depend on, by the name that refers to them
 * @param instanceRows whether a row is written for each instance
 */
public record Experiment(
        String name,
        String question,
        Map<Key, List<String>> axes,
        List<GridAxis> arguments,
        int repetitions,
        long seed,
        Optional<StoppingRule> until,
        GridAxis x,
        Statistic goal,
        PlotAxes plot,
        List<Setting> settings,
        Map<String, String> origins,
        boolean instanceRows) {
    /** The key that lists source files. Whoever supplies the classes of an experiment compiles them. */
    public static final String SOURCES = "sources";

    /** Copies the collections. */
    public Experiment {
        axes = Collections.unmodifiableMap(new LinkedHashMap<>(axes));
        settings = List.copyOf(settings);
        origins = Collections.unmodifiableMap(new LinkedHashMap<>(origins));
    }

    /**
     * The experiment that these entries describe; of entries with the same key the last one counts.
     *
     * @throws BadExperimentException if they do not describe one, with all that is wrong
     */
    public static Experiment of(List<SettingLine> entries, ProtocolSource protocols, Models models) {
        return new ExperimentReader(entries, protocols, models, false).experiment();
    }

    /**
     * The same for the report of stored runs. Its settings cannot be run, and their values are only labels, so they may
     * name rules, policies, classes and files that this Earshot does not know. No delay file is parsed.
     *
     * @throws BadExperimentException if the entries describe no grid, or no {@link Workload}
     */
    public static Experiment stored(List<SettingLine> entries, ProtocolSource protocols, Models models) {
        return new ExperimentReader(entries, protocols, models, true).experiment();
    }

    /** The name that these entries give an experiment, which is known before they are checked. */
    public static String nameIn(List<SettingLine> entries) {
        return entries.stream()
                .filter(entry -> entry.key().equals("experiment"))
                .flatMap(entry -> entry.values().stream())
                .map(SettingLine.Value::text)
                .reduce(ExperimentReader.DEFAULT_NAME, (earlier, later) -> later);
    }

    /**
     * The values with a class or a delay file that is here, and is not that of stored runs. Algorithms are left out.
     *
     * @param hashes the {@link #origins} of those runs
     * @param comparesClasses false for runs up to 0.9.0, whose hash of a class also covers Earshot's own classes
     */
    public List<String> changedSince(Map<String, String> hashes, boolean comparesClasses) {
        return valuesWith((value, loaded) -> {
            if (loaded.contains(LoadedContent.UNREADABLE)) {
                // a form that this Earshot does not know is only a label, unless it named a class or a file
                return hashes.containsKey(value);
            }
            String[] stored = hashes.getOrDefault(value, "").split("\\+", -1);
            return IntStream.range(0, loaded.size())
                    .filter(i -> comparesClasses || loaded.get(i).file().isPresent())
                    .anyMatch(i -> loaded.get(i).differsFrom(stored.length == loaded.size() ? stored[i] : ""));
        });
    }

    /** The values of a stored experiment that name a class or a delay file that is not here. */
    public List<String> absent() {
        return valuesWith((value, loaded) -> loaded.contains(LoadedContent.ABSENT));
    }

    private List<String> valuesWith(BiPredicate<String, List<LoadedContent>> contents) {
        return settings.stream()
                .flatMap(setting -> Key.WITH_CONTENT.stream()
                        .filter(key -> contents.test(setting.texts().get(key), setting.contents(key)))
                        .map(setting.texts()::get))
                .distinct()
                .toList();
    }

    /** The axes that reports and the identity of a folder {@linkplain Key#isNamed name}. */
    public Map<Key, List<String>> namedAxes() {
        Map<Key, List<String>> named = new LinkedHashMap<>(axes);
        named.entrySet().removeIf(axis -> !axis.getKey().isNamed(axis.getValue()));
        return named;
    }

    /** Whether some setting has a warm-up that is {@link WarmUpRule#WITHIN} its instances. */
    public boolean warmsUpWithin() {
        return settings.stream()
                .map(setting -> setting.workload().design())
                .anyMatch(design -> design.hasWarmUp() && design.warmsUpWithin());
    }

    /** Whether it ranks the values of x. Latencies with different ends measure different things. */
    public boolean ranks() {
        return x.values().size() > 1 && x.key() != Key.END;
    }

    /** The keys that have more than one value. */
    public List<Key> varied() {
        return axes.entrySet().stream()
                .filter(axis -> axis.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The delay files that its settings read. */
    public List<LoadedFile> files() {
        return settings.stream()
                .flatMap(setting -> setting.files().stream())
                .distinct()
                .toList();
    }

    /** What varies besides x: the other keys and, if x is an argument, the rest of its key. */
    public List<GridAxis> besideX() {
        return varied().stream()
                .map(key -> key == x.key() ? x.rest() : GridAxis.of(key, axes.get(key)))
                .filter(axis -> axis.values().size() > 1)
                .toList();
    }

    /** The setting of a command that runs just one. */
    public Setting onlySetting() {
        if (settings.size() > 1) {
            throw new BadExperimentException(List.of("--" + varied().get(0).word()
                    + " has several values; give one, or sweep them with earshot experiment"));
        }
        return settings.get(0);
    }

    /** Every combination of the values. */
    public static List<Map<Key, String>> grid(Map<Key, List<String>> axes) {
        List<Map<Key, String>> grid = new ArrayList<>();
        grid.add(new EnumMap<>(Key.class));
        for (Map.Entry<Key, List<String>> axis : axes.entrySet()) {
            List<Map<Key, String>> finer = new ArrayList<>();
            for (Map<Key, String> point : grid) {
                for (String value : axis.getValue()) {
                    Map<Key, String> more = new EnumMap<>(point);
                    more.put(axis.getKey(), value);
                    finer.add(more);
                }
            }
            grid = finer;
        }
        return grid;
    }
}
