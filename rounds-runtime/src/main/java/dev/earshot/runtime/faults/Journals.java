package dev.earshot.runtime.faults;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The journals of simulated processes, with which they come back after a crash.
 *
 * @param sync how long each sync takes
 * @param values what the type parameter of the algorithm stands for, since states are stored as bytes
 */
@NullMarked
public record Journals(Delay sync, Class<?> values) {
    /** Rejects nulls. */
    public Journals {
        Objects.requireNonNull(sync, "sync");
        Objects.requireNonNull(values, "values");
    }
}
