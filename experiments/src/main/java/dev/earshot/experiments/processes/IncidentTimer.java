package dev.earshot.experiments.processes;

import dev.earshot.experiments.DrawnFaults;
import dev.earshot.runtime.faults.Incident;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.NullMarked;

/** Makes the incidents after time 0 happen in real time, until its executor is shut down. */
@NullMarked
public final class IncidentTimer {
    private final DrawnFaults drawn;
    private final ScheduledExecutorService operator;
    private final ObjIntConsumer<Incident> action;
    private final long start = System.nanoTime();
    private int count;

    /**
     * A timer whose time 0 is now.
     *
     * @param operator has one thread
     * @param action takes an incident and its index among all that were drawn
     */
    public IncidentTimer(DrawnFaults drawn, ScheduledExecutorService operator, ObjIntConsumer<Incident> action) {
        this.drawn = drawn;
        this.operator = operator;
        this.action = action;
    }

    /** Schedules the incidents. */
    public void start() {
        schedule(drawn.incidents());
    }

    private void schedule(List<Incident> incidents) {
        // one reading of the clock keeps simultaneous incidents in their order
        long now = System.nanoTime() - start;
        for (Incident incident : incidents) {
            int index = count++;
            if (incident.at() > 0) {
                after(incident.at() - now, () -> action.accept(incident, index));
            }
        }
        after(drawn.drawnUntil() - now, () -> schedule(drawn.drawNext()));
    }

    // nobody waits for an incident, and the run's end cancels those that are left
    @SuppressWarnings("FutureReturnValueIgnored")
    private void after(long nanos, Runnable task) {
        operator.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }
}
