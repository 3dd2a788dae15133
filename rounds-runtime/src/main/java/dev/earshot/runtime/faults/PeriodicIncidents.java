package dev.earshot.runtime.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;

/** A fault that begins at fixed intervals. */
@NullMarked
final class PeriodicIncidents implements IncidentSource {
    private final long period;
    private final long last;
    private final LongFunction<List<Incident>> faultAt;
    private long next;

    /** @param last no fault begins after this time */
    PeriodicIncidents(long first, long period, long last, LongFunction<List<Incident>> faultAt) {
        this.next = first;
        this.period = period;
        this.last = last;
        this.faultAt = faultAt;
    }

    @Override
    public List<Incident> until(long time) {
        List<Incident> all = new ArrayList<>();
        for (; next <= Math.min(time, last); next += period) {
            all.addAll(faultAt.apply(next));
        }
        return all;
    }
}
