package dev.earshot.experiments.outcome;

import dev.earshot.runtime.text.UnknownFormException;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * When an instance ends, for its latency and for a closed loop. It ends at the latest when every process that is up has
 * a result. Processes without a result go on after the end.
 */
@NullMarked
public enum InstanceEnd {
    /** At the first result. */
    FIRST("the first process has a result"),
    /** When more than n/2 processes have a result. */
    MAJORITY("a majority has results"),
    /** When every process that is up has a result. */
    ALL("the last process that is up has a result");

    private final String condition;

    InstanceEnd(String condition) {
        this.condition = condition;
    }

    /**
     * The one with this name in lower case.
     *
     * @throws UnknownFormException if there is none
     */
    public static InstanceEnd parse(String word) {
        return Stream.of(values())
                .filter(end -> end.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() -> new UnknownFormException(word));
    }

    /** Whether this result of an instance, counted from 1, ends it while others of the n processes have none. */
    public boolean isEarlyAt(int result, int n) {
        return result < n
                && switch (this) {
                    case FIRST -> result == 1;
                    case MAJORITY -> result == n / 2 + 1;
                    case ALL -> false;
                };
    }

    /** The condition, to follow "until". */
    public String condition() {
        return condition;
    }
}
