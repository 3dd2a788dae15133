package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Takes what one process records for a study. No method throws, so that recording changes no run.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface MeasureSink {
    /** Adds a number to the measure of this name. */
    void recordValue(String name, double value);

    /** Counts an event under this name if it has happened. */
    void recordEvent(String name, boolean happened);

    /** The measure of this name could not be recorded, for a reason that fits after that name. */
    void refuse(String name, String reason);
}
