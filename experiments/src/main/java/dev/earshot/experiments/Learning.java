package dev.earshot.experiments;

import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the later instances of a run gain from the earlier ones, from least to most. Rows store the names. */
@NullMarked
public enum Learning {
    /** Every instance starts alike. */
    NOTHING,
    /** The rules, the failure detector, a lasting leader, the default timeout or a user's class can carry something over. */
    POSSIBLE,
    /** The study has chosen a timeout that follows what it sees. */
    TIMEOUT;

    /** What a report says of runs that include the start of such a {@link #TIMEOUT}. */
    public static final String COLD_START =
            "a learning timeout starts each run anew; to leave out the instances in which it learns, set warm-up";

    /** The greater of the two. */
    Learning or(Learning other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Of all but the timeout, in the setting with these values. */
    static Learning ofRuntime(Function<Key, String> values) {
        try {
            RuleSet rules = RuleSet.parseStored(values.apply(Key.RULES));
            boolean remembers = Stream.of(RuntimeRule.MEMORY, RuntimeRule.FLOW_CONTROL, RuntimeRule.SIDELINE)
                    .anyMatch(rules::has);
            boolean suspects = values.apply(Key.ENGINE).equals("processes")
                    || Suspicion.parse(values.apply(Key.SUSPECT_AFTER), rules).isPresent();
            boolean keepsLeader = values.apply(Key.FIRST_COORDINATOR).equals("last");
            return remembers || suspects || keepsLeader || UserClass.isNamedBy(values.apply(Key.SYNCHRONISER))
                    ? POSSIBLE
                    : NOTHING;
        } catch (IllegalArgumentException e) {
            // a stored value that this Earshot does not know
            return POSSIBLE;
        }
    }

    /** Whether the setting with these values measures the start of a learning timeout, and has not said so by a 0. */
    public boolean startsCold(Function<Key, String> values) {
        return this == TIMEOUT && values.apply(Key.WARM_UP).equals(Key.WARM_UP.byDefault());
    }
}
