package dev.earshot.experiments;

import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.IncidentSource;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The clocks and the incidents of one run. A run may have any length, so its incidents are drawn one stretch of time after
 * the other. The stretches depend only on the setting, so every JVM of a run draws the same incidents. Not thread-safe.
 */
@NullMarked
public final class DrawnFaults {
    /** A shorter stretch would only cost time. */
    private static final long SHORTEST_STRETCH = Duration.ofSeconds(1).toNanos();

    private final Clocks clocks;
    private final IncidentSource source;
    private final List<Incident> incidents;
    private final long stretch;
    private long drawnUntil;

    DrawnFaults(Clocks clocks, IncidentSource source, long firstStretch) {
        this.clocks = clocks;
        this.source = source;
        this.incidents = source.until(firstStretch);
        this.stretch = Math.max(SHORTEST_STRETCH, firstStretch);
        this.drawnUntil = firstStretch;
    }

    /** How fast the processes are. */
    public Clocks clocks() {
        return clocks;
    }

    /** The incidents of the first stretch, and all that have a fixed time. */
    public List<Incident> incidents() {
        return incidents;
    }

    /** When {@link #drawNext} is due, in nanoseconds; {@link Long#MAX_VALUE} if it never is. */
    public long drawnUntil() {
        return drawnUntil;
    }

    /** The incidents of a further stretch. */
    public List<Incident> drawNext() {
        drawnUntil = WaitLimit.sum(drawnUntil, stretch);
        return source.until(drawnUntil);
    }

    /** When the network changes for the first time, in nanoseconds; -1 if it does not. */
    public long change() {
        return incidents.stream()
                .filter(Incident.Change.class::isInstance)
                .mapToLong(Incident::at)
                .findFirst()
                .orElse(-1);
    }
}
