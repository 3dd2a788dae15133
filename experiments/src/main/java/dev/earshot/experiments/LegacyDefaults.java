package dev.earshot.experiments;

import dev.earshot.runtime.progress.RuleSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The defaults that earlier releases had, which give the labels and seeds of the studies that they stored. */
@NullMarked
public final class LegacyDefaults {
    /** The keys whose default has changed, each with a former one, the oldest first. */
    public static final List<Map.Entry<Key, String>> ALL = List.of(
            Map.entry(Key.TIMEOUT, "backoff(100ms, factor 2, cap 2s)"),
            Map.entry(Key.CATCH_UP, "first"),
            Map.entry(Key.RULES, Key.RULES.ifUnnamed()),
            Map.entry(Key.RULES, "0.6"),
            Map.entry(Key.RULES, "0.7"),
            Map.entry(Key.RULES, "0.8"),
            Map.entry(Key.RULES, "default@0.10"));

    private LegacyDefaults() {}

    /** All defaults that the key has had, the oldest first and today's last. */
    public static List<String> history(Key key) {
        return Stream.concat(
                        ALL.stream().filter(it -> it.getKey() == key).map(Map.Entry::getValue),
                        Stream.of(key.byDefault()))
                .toList();
    }

    /** The value for seeds: a file that leaves a key out keeps its seeds, and so is paired with its earlier runs. */
    static String inSeed(Key key, String value) {
        return ALL.stream()
                .filter(it -> it.getKey() == key && value.equals(key.byDefault()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(value);
    }

    /** The entries, with this row in place of the rules {@code default}. */
    public static List<SettingLine> withDefaultRules(String row, List<SettingLine> entries) {
        return entries.stream()
                .map(line -> line.key().equals(Key.RULES.word()) ? pinned(line, row) : line)
                .toList();
    }

    private static SettingLine pinned(SettingLine rules, String row) {
        return new SettingLine(
                rules.where(),
                rules.key(),
                rules.values().stream()
                        .map(it -> new SettingLine.Value(it.where(), RuleSet.pinned(it.text(), row)))
                        .toList());
    }

    /** The entries, with the first of these values for each key that they do not name. */
    public static List<SettingLine> under(List<Map.Entry<Key, String>> defaults, List<SettingLine> entries) {
        Map<Key, String> first = new LinkedHashMap<>();
        defaults.forEach(it -> first.putIfAbsent(it.getKey(), it.getValue()));
        return Stream.concat(
                        first.entrySet().stream()
                                .map(it -> SettingLine.of("", it.getKey().word(), List.of(it.getValue()))),
                        entries.stream())
                .toList();
    }
}
