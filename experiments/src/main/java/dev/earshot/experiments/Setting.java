package dev.earshot.experiments;

import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One point of the grid: a value of every key, as text. In a {@linkplain Experiment#stored stored experiment} the values
 * are only labels, and the setting cannot be run.
 */
public final class Setting {
    private final int index;
    private final Map<Key, String> texts;
    private final Workload workload;
    private final Optional<Protocol<?>> algorithm;
    private final Optional<Parameters> parameters;
    private final Map<Key, List<LoadedContent>> contents;
    private final Models models;

    /** Null until they are asked for. */
    private SettingTraits traits;

    Setting(
            int index,
            Map<Key, String> texts,
            Parameters.Reading reading,
            Optional<Parameters> parameters,
            Models models) {
        this.workload = reading.workload;
        this.algorithm = Optional.ofNullable(reading.protocol);
        this.contents = reading.contents;
        this.models = models;
        this.index = index;
        this.texts = Collections.unmodifiableMap(new LinkedHashMap<>(texts));
        this.parameters = parameters;
    }

    /**
     * This setting with other values for some keys, but not for the algorithm.
     *
     * @throws IllegalArgumentException if a value is wrong
     */
    public Setting with(Map<Key, String> others) {
        Map<Key, String> changed = new LinkedHashMap<>(texts);
        changed.putAll(others);
        Parameters.Reading reading =
                new Parameters.Reading(changed, workload.design().warmsUpWithin(), (text, n) -> protocol(), models);
        Parameters read = reading.parameters();
        reading.problems.forEach((key, problem) -> {
            throw new IllegalArgumentException(key.word() + ": " + problem);
        });
        return new Setting(index, changed, reading, Optional.of(read), models);
    }

    /** Its place in the grid, counted from 0. */
    public int index() {
        return index;
    }

    /** The value of every key. */
    public Map<Key, String> texts() {
        return texts;
    }

    /** The value of one key. */
    public String value(Key key) {
        return texts.getOrDefault(key, key.byDefault());
    }

    /** The traits of a setting that {@link #isRunnable}. Its timeout policy is asked for them once. */
    public synchronized SettingTraits traits() {
        if (traits == null) {
            traits = SettingTraits.of(this);
        }
        return traits;
    }

    /** The traces that its runs must meet whole. */
    public List<SettingTraits.Trace> traces() {
        return contents.keySet().stream()
                .flatMap(key -> contents(key).stream()
                        .flatMap(file -> file.changes().stream())
                        .map(changes -> new SettingTraits.Trace(key, changes)))
                .distinct()
                .toList();
    }

    /** The algorithm. */
    public Protocol<?> protocol() {
        return parameters().protocol();
    }

    /** The algorithm, unless the setting is a stored one and its class is not here. */
    public Optional<Protocol<?>> algorithm() {
        return algorithm;
    }

    /** Which instances its runs have. */
    public Workload workload() {
        return workload;
    }

    /** Whether it has {@link #parameters}. */
    public boolean isRunnable() {
        return parameters.isPresent();
    }

    /** Where its classes and files come from. */
    public Models models() {
        return models;
    }

    /** Whether each process runs in a JVM of its own. */
    public boolean isOnProcesses() {
        return texts.get(Key.ENGINE).equals("processes");
    }

    /** How long one instance may wait. */
    public Duration limit() {
        return workload.limit();
    }

    /** The parsed values, which only a setting that {@link #isRunnable} has. */
    public Parameters parameters() {
        return parameters.orElseThrow(() -> new IllegalStateException("a stored setting cannot be run"));
    }

    /** A line for each delay file that it reads: its name, and what was read from it. */
    public List<String> filesRead() {
        return files().stream().map(LoadedFile::summary).distinct().toList();
    }

    /** The delay files that it reads. */
    public List<LoadedFile> files() {
        return contents.values().stream()
                .flatMap(List::stream)
                .flatMap(content -> content.file().stream())
                .toList();
    }

    List<LoadedContent> contents(Key key) {
        return contents.getOrDefault(key, List.of());
    }

    /** The hashes of the classes and files that the key's value has loaded; empty if it has loaded none. */
    Optional<String> hashes(Key key) {
        return contents(key).stream().map(LoadedContent::hash).reduce((one, other) -> one + "+" + other);
    }

    /** The seed of a repetition. It depends only on what is run, not on threads or on the rest of the grid. */
    public long seed(long base, int repetition) {
        long hash = 0xcbf29ce484222325L;
        for (Map.Entry<Key, String> entry : texts.entrySet()) {
            if (workload.design().paired() || !entry.getKey().isInSeed(entry.getValue())) {
                continue;
            }
            String text = entry.getKey().word() + "=" + LegacyDefaults.inSeed(entry.getKey(), entry.getValue()) + "\n";
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
        }
        return mix(mix(hash + base) + repetition);
    }

    /** The finaliser of SplitMix64 (Steele, Lea, Flood, "Fast splittable pseudorandom number generators", 2014). */
    private static long mix(long z) {
        long x = z + 0x9e3779b97f4a7c15L;
        x = (x ^ (x >>> 30)) * 0xbf58476d1ce4e5b9L;
        x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
        return x ^ (x >>> 31);
    }
}
