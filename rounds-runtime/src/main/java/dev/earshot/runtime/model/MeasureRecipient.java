package dev.earshot.runtime.model;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Takes what all processes of a run measure. Any thread may call it, and no method throws. Each figure comes with the
 * number of the instance that its process has served last; that is 0 before the first.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface MeasureRecipient {
    /** A round has got this timeout, at a process that has its result already or not. */
    default void armed(long instance, long nanos, boolean hasResult) {}

    /** As {@link Context#recordValue}. */
    default void value(long instance, String name, double value) {}

    /** As {@link Context#recordEvent}. */
    default void event(long instance, String name, boolean happened) {}

    /** As {@link dev.earshot.specs.MeasureSink#refuse}. */
    default void refuse(String name, String reason) {}
}
