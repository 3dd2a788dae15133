package dev.earshot.experiments;

import dev.earshot.experiments.latency.TraceChanges;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Something that happens at a time of a run: a fault or its end, a change of the network, a step of the load, or the
 * changes of a trace. All times are in nanoseconds.
 *
 * @param value the key and the part of its value, as in {@code crash: p0@1s}
 * @param first its earliest time
 * @param due the time that every run must pass; 0 if runs may end before it
 * @param typical the time that a run should pass to meet it, if it comes at random
 * @param period after which it recurs
 * @param until up to when a warm-up may last, since it then still recurs; 0 if it happens once
 * @param chance that it happens in a window
 */
@NullMarked
public record TimedEvent(
        String value,
        long first,
        long due,
        long typical,
        long period,
        long until,
        ToDoubleFunction<MeasuredWindow> chance,
        boolean isTrace) {

    /** What else to do about runs that meet only a part of a trace. */
    public static final String START_OF_TRACE =
            "add the option 'start random' to begin anywhere in the trace, or 'start first' to measure its beginning";

    /** It happens once, at a time above 0. */
    static TimedEvent at(String value, long time) {
        return new TimedEvent(value, time, time, 0, 0, 0, window -> 1, false);
    }

    /** A fault ends. It may outlast a run, whose instances then bear all of it. */
    static TimedEvent ending(String value, long time) {
        return new TimedEvent(value, time, 0, 0, 0, 0, window -> 1, false);
    }

    /** It happens once, at a time that is drawn uniformly, {@code least < most}. */
    static TimedEvent between(String value, long least, long most) {
        return new TimedEvent(
                value,
                least,
                least,
                most,
                0,
                0,
                window -> Math.max(0, Math.min(1, (window.end() - (double) least) / (double) (most - least))),
                false);
    }

    /** It happens at a first time, and again after each period until the last time. */
    static TimedEvent periodic(String value, long first, long period, long last) {
        long until = last == Long.MAX_VALUE ? last : last - period;
        return new TimedEvent(value, first, first, 0, period, until, window -> 1, false);
    }

    /** It happens again and again at random, after this mean time at each of some places. */
    static TimedEvent random(String value, long every, int places) {
        return new TimedEvent(
                value,
                Long.MAX_VALUE,
                0,
                every,
                0,
                Long.MAX_VALUE,
                window -> -StrictMath.expm1(-places * Math.max(0, window.end() - window.start()) / Math.max(1, every)),
                false);
    }

    /** The delays of a trace change. */
    static TimedEvent of(String value, TraceChanges trace) {
        return new TimedEvent(value, trace.first(), trace.last(), 0, trace.period(), Long.MAX_VALUE, window -> 1, true);
    }

    /** Whether some warm-up leaves it unmeasured, since it does not recur for ever. */
    public boolean canBeHidden() {
        return until < Long.MAX_VALUE;
    }

    /** Whether a warm-up that ends at this time leaves it unmeasured, however long the run is. */
    boolean isHiddenUntil(double start) {
        return (double) first < start && canBeHidden() && (double) until < start;
    }

    /** If the warm-up has met it, the window must hold a whole period. */
    private double dueAfter(double start) {
        return period > 0 && (double) first < start ? start + (double) period : (double) due;
    }

    /** Whether the window ends late enough. */
    boolean fitsBeforeEnd(MeasuredWindow window) {
        double time = dueAfter(window.start());
        return time == 0 || time < window.end();
    }

    /** For how long runs must last, if their warm-ups end by this time. */
    long advisedEnd(double start) {
        return (long) Math.max(dueAfter(start), (double) typical);
    }
}
