package dev.earshot.experiments;

import dev.earshot.runtime.text.UnknownFormException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How the warm-up of a run relates to its {@link Key#INSTANCES}. It is the same for all settings of a study. */
@NullMarked
public enum WarmUpRule {
    /** The warm-up comes first, and then as many instances are measured as the key says. */
    BEFORE,
    /** The warm-up uses up some of these instances. Only stored studies of 0.8.0 or before have this rule. */
    WITHIN;

    /** The key of a study file that names the rule. */
    public static final String KEY = "warm-up-rule";

    /** Why no run is made with {@link #WITHIN}, and what to do. */
    public static final String REMOVED = "a warm-up within the instances was removed in 0.10.0; leave " + KEY
            + " out, and the warm-up comes before them";

    /** The rule of a setting. */
    public static WarmUpRule of(Setting setting) {
        return setting.workload().design().warmsUpWithin() ? WITHIN : BEFORE;
    }

    static WarmUpRule parse(String text) {
        return Stream.of(values())
                .filter(rule -> rule.word().equals(text))
                .findFirst()
                .orElseThrow(() -> new UnknownFormException(text));
    }

    /** As it is written. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The line of a study file that chooses it. */
    public SettingLine line() {
        return SettingLine.of("", KEY, List.of(word()));
    }

    /** The entries, with this rule unless they name one. */
    public List<SettingLine> under(List<SettingLine> entries) {
        return Stream.concat(Stream.of(line()), entries.stream()).toList();
    }
}
