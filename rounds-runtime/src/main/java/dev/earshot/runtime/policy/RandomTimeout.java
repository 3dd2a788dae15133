package dev.earshot.runtime.policy;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.Pid;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Draws each timeout anew, so that processes seldom time out together. The range keeps its proportions as it grows. */
@NullMarked
record RandomTimeout(Duration least, Duration most, double factor, Duration cap) implements TimeoutPolicy {
    RandomTimeout {
        TimeoutPolicy.nanos("least", least);
        Durations.notBelow("most", most, "least", least);
        Durations.atLeast("factor", factor, 1);
        Durations.notBelow("cap", cap, "most", most);
    }

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return forProcess(ModelContext.alone(0, Pid.of(0), n), roundsPerPhase);
    }

    @Override
    public Timeouts forProcess(Context process, int roundsPerPhase) {
        double largest = (double) cap.toNanos() / most.toNanos();
        return (kind, expired) -> Math.min(cap.toNanos(), (long) (process.uniform(least.toNanos(), most.toNanos())
                * Math.min(largest, StrictMath.pow(factor, expired))));
    }

    @Override
    public String toString() {
        return "random(" + Durations.text(least) + ", " + Durations.text(most)
                + (factor == 1 && cap.equals(most)
                        ? ""
                        : ", factor " + Durations.text(factor) + ", cap " + Durations.text(cap))
                + ")";
    }
}
