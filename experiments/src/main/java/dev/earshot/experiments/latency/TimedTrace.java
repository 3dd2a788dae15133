package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A trace that is replayed by its clock. Each delay is in force from its time until that of the next delay, and the
 * trace then repeats. With 5 ms at 10 s, a lost probe at 11 s and 9 ms at 12 s, messages take 5 ms during the first two
 * seconds of a run, 9 ms during the third, and then 5 ms again.
 */
@NullMarked
final class TimedTrace {
    /** Each takes sixteen bytes. */
    static final int MAX_ROWS = 10_000_000;

    /** How many days a time may lie from the first. */
    static final int MAX_DAYS = 10_000;

    /** The delay of a row that has none. */
    static final long LOST = -1;

    private static final double NANOS_PER_DAY = 86_400e9;

    private final DelayFileOptions options;
    private long[] times = new long[16];
    private long[] delays = new long[16];
    private int count;

    TimedTrace(DelayFileOptions options) {
        this.options = options;
    }

    /** Adds a row, whose time is in nanoseconds from that of the first row. */
    void add(double time, long delay, long line) {
        if (!(Math.abs(time) <= MAX_DAYS * NANOS_PER_DAY)) {
            throw new IllegalArgumentException(options.file() + ":" + line + " lies more than " + MAX_DAYS
                    + " days from the first row, which is the limit; check the unit of the times");
        } else if (count == MAX_ROWS) {
            throw new IllegalArgumentException(options.file() + " has more than " + MAX_ROWS
                    + " rows, which is the limit for a replay by the clock");
        } else if (count == times.length) {
            times = Arrays.copyOf(times, Math.min(MAX_ROWS, 2 * count));
            delays = Arrays.copyOf(delays, times.length);
        }
        times[count] = Math.round(time);
        delays[count] = delay;

        count++;
    }

    int rows() {
        return count;
    }

    /** The replay, with this summary of the delays and a remark on the times. */
    DelayFile.Reading reading(String summary) {
        long[] starts = distinctTimes();
        long[] inForce = new long[starts.length];
        Arrays.fill(inForce, LOST);

        for (int row = 0; row < count; row++) {
            if (delays[row] != LOST) {
                int step = Arrays.binarySearch(starts, times[row]);
                if (inForce[step] != LOST && inForce[step] != delays[row]) {
                    options.doubt(
                            "different delays have the same time; keep one row for each time, or give their interval in place of the option 'time', as in 'every 100ms'");
                }
                inForce[step] = delays[row];
            }
        }
        long lost = Arrays.stream(inForce).filter(nanos -> nanos == LOST).count();
        options.noteLost((double) lost, (double) (inForce.length - lost));
        bridgeLosses(inForce);
        long period = starts[starts.length - 1] - starts[0] + options.interval().orElseGet(() -> lastInterval(starts));
        DelayFile.Reading reading = options.reading(
                links(starts, inForce, period, options.startsAtRandom()),
                summary + "; replayed by the clock, and again after " + seconds(period) + " s");
        return options.saysWhereRunsStart()
                ? reading
                : new DelayFile.Reading(
                        reading.links(),
                        reading.summary(),
                        reading.options(),
                        changes(starts, inForce, period),
                        reading.lostProbes());
    }

    private static Optional<TraceChanges> changes(long[] starts, long[] inForce, long period) {
        LongSummaryStatistics times = IntStream.range(1, starts.length)
                .filter(step -> inForce[step] != inForce[step - 1])
                .mapToLong(step -> starts[step] - starts[0])
                .summaryStatistics();
        return times.getCount() == 0
                ? Optional.empty()
                : Optional.of(new TraceChanges(times.getMin(), times.getMax(), period));
    }

    private long[] distinctTimes() {
        long[] sorted = Arrays.copyOf(times, count);
        Arrays.sort(sorted);
        int distinct = 0;
        for (long time : sorted) {
            if (distinct == 0 || time != sorted[distinct - 1]) {
                sorted[distinct++] = time;
            }
        }
        return distinct == count ? sorted : Arrays.copyOf(sorted, distinct);
    }

    /** A lost probe keeps the delay before it. Those at the start take the first delay. */
    private void bridgeLosses(long[] inForce) {
        long delay = Arrays.stream(inForce)
                .filter(nanos -> nanos != LOST)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(options.file() + " has no delays"));
        for (int step = 0; step < inForce.length; step++) {
            delay = inForce[step] == LOST ? delay : inForce[step];
            inForce[step] = delay;
        }
    }

    private long lastInterval(long[] starts) {
        if (starts.length == 1) {
            throw new IllegalArgumentException("all rows of " + options.file()
                    + " have the same time; give their interval in place of the option 'time', as in 'every 100ms'");
        }
        return starts[starts.length - 1] - starts[starts.length - 2];
    }

    private static Links links(long[] starts, long[] inForce, long period, boolean startsAtRandom) {
        return Links.all(Delay.perLink(link -> {
            long offset = startsAtRandom ? link.random().nextLong(period) : 0;
            LongSupplier clock = TraceClock.of(link);
            return random -> {
                int found = Arrays.binarySearch(starts, starts[0] + (clock.getAsLong() + offset) % period);
                return inForce[found >= 0 ? found : -found - 2];
            };
        }));
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9)
                .round(new MathContext(6))
                .stripTrailingZeros()
                .toPlainString();
    }
}
