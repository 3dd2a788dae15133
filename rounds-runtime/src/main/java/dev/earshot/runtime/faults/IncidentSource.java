package dev.earshot.runtime.faults;

import dev.earshot.specs.api.Internal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The incidents of one run, drawn as its time goes on. Not thread-safe.
 *
 * @hidden
 */
@Internal
@NullMarked
@FunctionalInterface
public interface IncidentSource {
    /**
     * The incidents that no earlier call has returned, in order. They include every fault that begins by this time, and
     * its repair.
     *
     * @param time in nanoseconds; later than that of the call before
     */
    List<Incident> until(long time);
}
