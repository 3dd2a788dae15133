package dev.earshot.experiments;

import java.util.List;

/**
 * A line of an experiment: what is set, and to what.
 *
 * @param where the place, for messages, as in {@code line 3}
 * @param key what is set
 * @param values its values, one or more
 */
public record SettingLine(String where, String key, List<Value> values) {
    /** A value and its place. */
    public record Value(String where, String text) {}

    /** Copies the list. */
    public SettingLine {
        values = List.copyOf(values);
    }

    /** A line whose values are all in one place. */
    public static SettingLine of(String where, String key, List<String> texts) {
        return new SettingLine(
                where, key, texts.stream().map(text -> new Value(where, text)).toList());
    }
}
