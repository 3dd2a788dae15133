package dev.earshot.experiments;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.progress.RuleSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The values of {@link Key#SUSPECT_AFTER}, whose default depends on the rules. */
@NullMarked
public final class Suspicion {
    static final String AUTO = "auto";
    static final String NEVER = "never";

    private Suspicion() {}

    /** After how long a silent process is suspected; empty for never. */
    static Optional<Duration> parse(String text, RuleSet rules) {
        return switch (text) {
            case AUTO -> rules.suspects() ? Optional.of(RuleSet.SILENCE) : Optional.empty();
            case NEVER -> Optional.empty();
            default -> Optional.of(NamedValues.plain(text));
        };
    }

    /**
     * The values of a study with these rules, with {@code auto} for a single {@code never} that means the same. The studies
     * of earlier releases do not store whether they named that value or left the key out.
     */
    public static List<String> canonical(List<String> values, List<String> rules) {
        return values.equals(List.of(NEVER)) && rules.stream().noneMatch(RuleSet::suspectsUnder)
                ? List.of(AUTO)
                : values;
    }

    /** What a table says for a study with these rules that does not name the key. Stored rows keep their bytes. */
    public static String unnamedUnder(String rules) {
        return RuleSet.suspectsUnder(rules) ? AUTO : NEVER;
    }

    /** The {@link #canonical} form for the values of all keys in one setting, in the order of {@link Key}. */
    public static List<String> canonicalSetting(List<String> texts) {
        int at = Key.SUSPECT_AFTER.ordinal();
        List<String> same = new ArrayList<>(texts);
        same.set(
                at,
                canonical(List.of(texts.get(at)), List.of(texts.get(Key.RULES.ordinal())))
                        .get(0));
        return same;
    }
}
