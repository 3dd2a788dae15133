package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The results of one group that have left the memory, by the numbers of their instances.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface ArchivedResults {
    /** The number of results. */
    long size();

    /** The result of the instance; null if it has none here. */
    @Nullable
    Object get(long number);

    /** The lowest instance with a result, from this one on. */
    OptionalLong ceiling(long number);

    /** The last of the consecutive instances with results that begin at this one, which must have a result. */
    long lastOfRun(long first);

    /** Adds the result of an instance that has none here. */
    void add(long number, Object result);

    /** Removes the result of an instance that has one here. */
    void remove(long number);
}
