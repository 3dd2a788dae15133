package dev.earshot.runtime.akka;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The distinct results of an instance, in the order of the processes. Declare it as a {@code List}.
 *
 * <p>It is also a {@code Set}, for programs that declare it as one, and equals a set of the same elements. Its hash code
 * is that of the list, so copy it before it serves as a key among sets.
 *
 * @param <O> the results
 */
@NullMarked
public final class DecidedValues<O> extends ArrayList<O> implements Set<O> {
    private static final long serialVersionUID = 1L;

    DecidedValues() {
        super(1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other instanceof Set<?> set && !(other instanceof List)) {
            return set.size() == size() && containsAll(set);
        }
        return super.equals(other);
    }

    @Override
    @SuppressWarnings("RedundantOverride")
    public int hashCode() {
        return super.hashCode();
    }

    /** Makes the compiler emit {@code List values()} in {@link Decisions}, which compiled programs link to. */
    interface AsList<O> {
        List<O> values();
    }

    /** Makes the compiler emit {@code Set values()} in {@link Decisions}, which compiled programs link to. */
    interface AsSet<O> {
        Set<O> values();
    }
}
