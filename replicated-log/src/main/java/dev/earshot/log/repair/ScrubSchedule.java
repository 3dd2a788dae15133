package dev.earshot.log.repair;

import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.store.StoreIntegrity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Has a store check its files in the background, a step at a time, with a rest after each pass. */
public final class ScrubSchedule {
    private static final long STEP_NANOS = 100_000_000;
    private static final long REST_NANOS = 5_000_000_000L;

    private final @Nullable StoreIntegrity upkeep;
    private final HostPorts ports;
    private final List<String> notices = new ArrayList<>();
    private long dueAt;
    private boolean isRunning;
    private boolean hasPassed;

    /** It begins with a rest, since a start reads all files. */
    public ScrubSchedule(@Nullable StoreIntegrity upkeep, HostPorts ports) {
        this.upkeep = upkeep;
        this.ports = ports;
        dueAt = ports.now() + REST_NANOS;
    }

    /** Begins a step if one is due. */
    public void tick(long now) {
        StoreIntegrity files = upkeep;
        if (files != null && !isRunning && now - dueAt >= 0) {
            isRunning = true;
            ports.background(() -> hasPassed = files.scrub(notices::add), this::stepped);
        }
    }

    private void stepped() {
        isRunning = false;
        dueAt = ports.now() + (hasPassed ? REST_NANOS : STEP_NANOS);
        notices.forEach(ports::notice);
        notices.clear();
    }
}
