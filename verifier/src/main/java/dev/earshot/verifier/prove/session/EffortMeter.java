package dev.earshot.verifier.prove.session;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the effort of the tasks of a verification, so that something can be done once a total is reached. It limits
 * no task, and has no influence on a result. Any number of threads may use it.
 */
@NullMarked
public final class EffortMeter {
    private record Alarm(long total, BooleanSupplier action) {}

    private final AtomicLong spent = new AtomicLong();
    private final AtomicReference<@Nullable Alarm> alarm = new AtomicReference<>();

    /** Nothing is spent yet. */
    public EffortMeter() {}

    /** The units so far. */
    public long spent() {
        return spent.get();
    }

    /**
     * Has the action run by a thread that spends effort, once the total is reached. It replaces an earlier one.
     *
     * @param action tells whether it is done; if not, it runs again with the next effort
     */
    public void whenReached(long total, BooleanSupplier action) {
        alarm.set(new Alarm(total, action));
    }

    /** Adds the units, and runs the action if it is due. */
    public void spend(long units) {
        long total = spent.addAndGet(units);
        Alarm due = alarm.get();
        if (due != null
                && total >= due.total()
                && alarm.compareAndSet(due, null)
                && !due.action().getAsBoolean()) {
            alarm.compareAndSet(null, due);
        }
    }
}
