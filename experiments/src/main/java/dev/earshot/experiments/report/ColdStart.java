package dev.earshot.experiments.report;

import dev.earshot.experiments.Key;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A learning timeout starts each run at its maximum. Without a warm-up, short runs measure mostly that start. A new
 * study {@linkplain dev.earshot.experiments.RequiredKeys must choose}. A stored one did not have to, and has only the
 * values of its keys to tell by.
 */
@NullMarked
public final class ColdStart {
    /** What a report says of such runs. */
    public static final String NOTE =
            "a learning timeout starts each run at its maximum; to leave out the instances in which it learns, set warm-up";

    private static final Pattern LEARNING = Pattern.compile("\\b(adaptive|jacobson|chen|phi)\\(");

    private ColdStart() {}

    /** Whether this value of the key {@code timeout} has one of Earshot's learning policies. */
    public static boolean learns(String timeout) {
        return LEARNING.matcher(timeout).find();
    }

    /** Whether the setting with these values measures the start of a learning timeout. */
    static boolean isMeasured(Function<Key, String> values) {
        return learns(values.apply(Key.TIMEOUT)) && values.apply(Key.WARM_UP).equals(Key.WARM_UP.byDefault());
    }
}
