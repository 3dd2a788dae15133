package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.Pid;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * The nanoseconds since a run began, by which traces are replayed. A link's own clock gives them, except in a JVM of
 * its own: that JVM starts seconds before the run, or during it after a crash.
 */
@NullMarked
public final class TraceClock {
    private static final TraceClock OF_LINK = new TraceClock(Context::now);

    private final ToLongFunction<Context> elapsed;

    private TraceClock(ToLongFunction<Context> elapsed) {
        this.elapsed = elapsed;
    }

    /** Lets the traces of these faults count from a time of the wall clock. Call it before they delay a message. */
    public static void startAt(Faults faults, long epochMillis) {
        long origin = System.nanoTime() - (System.currentTimeMillis() - epochMillis) * 1_000_000;
        ofRun(faults.from(Pid.of(0), 1).site(), new TraceClock(link -> System.nanoTime() - origin));
    }

    static LongSupplier of(Context link) {
        TraceClock clock = ofRun(link, OF_LINK);
        return () -> Math.max(0, clock.elapsed.applyAsLong(link));
    }

    private static TraceClock ofRun(Context site, TraceClock unlessSet) {
        return ModelContext.of(site).ofRun(TraceClock.class, TraceClock.class, () -> unlessSet);
    }
}
