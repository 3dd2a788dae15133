package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.specs.api.Internal;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A set of instance numbers as at most {@link #MOST_RUNS} runs of consecutive numbers. Beyond that the smallest gap
 * closes, so the set may gain numbers that nobody added. A stray number stays a run of its own, and so does not drag in
 * the numbers below it. Numbers outside 1 to {@link Wire#LAST_INSTANCE} are ignored.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class InstanceSet {
    /** The bound on the runs. */
    public static final int MOST_RUNS = 64;

    /** A client can go on above a run that so many free numbers follow. */
    public static final long ROOM = 1L << 32;

    private static final int SHOWN = 4;

    /** The first and the last number of each run, ascending. */
    private long[] bounds = new long[4];

    private int runs;
    private int mostRuns = MOST_RUNS;

    /** The numbers from first to last, as a set that closes no gap by itself. */
    public static InstanceSet exact(long first, long last) {
        InstanceSet set = new InstanceSet();
        set.mostRuns = Integer.MAX_VALUE;
        set.add(first, last);
        return set;
    }

    /** An empty set that closes no gap by itself. */
    public static InstanceSet exact() {
        return exact(1, 0);
    }

    /** The numbers from 1 to this one. */
    public static InstanceSet upTo(long last) {
        InstanceSet set = new InstanceSet();
        set.add(1, last);
        return set;
    }

    /** The number of runs. */
    public int runs() {
        return runs;
    }

    /** The lowest number of a run; the lowest run is run 0. */
    public long first(int run) {
        return bounds[2 * run];
    }

    /** The highest number of a run. */
    public long last(int run) {
        return bounds[2 * run + 1];
    }

    /** The highest number, or 0. */
    public long highest() {
        return runs == 0 ? 0 : last(runs - 1);
    }

    /** The highest number, or 0, that at least 2^32 free ones follow. Without such room it is {@link #highest}. */
    public long frontier() {
        long limit = Wire.LAST_INSTANCE;
        for (int run = runs - 1; run >= 0; run--) {
            if (limit - last(run) >= ROOM) {
                return last(run);
            }
            limit = first(run) - 1;
        }
        return limit >= ROOM ? 0 : highest();
    }

    /** The first run that ends at or above the number, or the number of runs. */
    private int runFrom(long number) {
        if (number > highest()) {
            // most sets are built in ascending order
            return runs;
        }
        int found = Arrays.binarySearch(bounds, 0, 2 * runs, number);
        return (found < 0 ? -found - 1 : found) / 2;
    }

    /** Whether it has all numbers from first to last. */
    public boolean contains(long first, long last) {
        int run = runFrom(first);
        return run < runs && first(run) <= first && last <= last(run);
    }

    boolean containsAll(InstanceSet other) {
        return IntStream.range(0, other.runs).allMatch(run -> contains(other.first(run), other.last(run)));
    }

    /** Adds the numbers from first to last. */
    public void add(long first, long last) {
        long low = Math.max(1, first);
        long high = Math.min(Wire.LAST_INSTANCE, last);
        if (low > high) {
            return;
        }
        int from = runFrom(low - 1);
        int to = from;
        for (; to < runs && first(to) <= high + 1; to++) {
            low = Math.min(low, first(to));
            high = Math.max(high, last(to));
        }
        replace(from, to, low, high);
        if (runs > mostRuns) {
            closeSmallestGap();
        }
    }

    /** Adds all numbers of the other. */
    public void addAll(InstanceSet other) {
        for (int run = 0; run < other.runs; run++) {
            add(other.first(run), other.last(run));
        }
    }

    /** An exact set of the numbers that the other lacks. */
    public InstanceSet without(InstanceSet other) {
        InstanceSet rest = exact();
        for (int run = 0; run < runs; run++) {
            long low = first(run);
            for (int cut = other.runFrom(low); cut < other.runs && other.first(cut) <= last(run); cut++) {
                rest.add(low, other.first(cut) - 1);
                low = other.last(cut) + 1;
            }
            rest.add(low, last(run));
        }
        return rest;
    }

    /** An exact set of the numbers that both have. */
    public InstanceSet and(InstanceSet other) {
        return without(without(other));
    }

    /** An exact set of all other instance numbers. */
    public InstanceSet complement() {
        return upTo(Wire.LAST_INSTANCE).without(this);
    }

    /** Closes the lowest gaps until at most so many runs remain. Returns this set. */
    public InstanceSet coarsen(int most) {
        if (runs > most) {
            replace(0, runs - most + 1, first(0), last(runs - most));
        }
        return this;
    }

    /** Puts one run in the place of those from {@code from} to before {@code to}. */
    private void replace(int from, int to, long first, long last) {
        if (to != from + 1) {
            if (2 * runs == bounds.length) {
                bounds = Arrays.copyOf(bounds, 2 * bounds.length);
            }
            System.arraycopy(bounds, 2 * to, bounds, 2 * from + 2, 2 * (runs - to));
            runs += from + 1 - to;
        }
        bounds[2 * from] = first;
        bounds[2 * from + 1] = last;
    }

    private void closeSmallestGap() {
        int below = 0;
        for (int run = 1; run < runs - 1; run++) {
            if (first(run + 1) - last(run) < first(below + 1) - last(below)) {
                below = run;
            }
        }
        replace(below, below + 2, first(below), last(below + 1));
    }

    InstanceSet copy() {
        InstanceSet copy = new InstanceSet();
        copy.addAll(this);
        return copy;
    }

    void write(ByteWriter out) {
        out.writeNumber(runs);
        for (int i = 0; i < 2 * runs; i++) {
            out.writeNumber(bounds[i]);
        }
    }

    static InstanceSet read(ByteReader in) {
        return read(in, new InstanceSet());
    }

    static InstanceSet read(ByteReader in, InstanceSet set) {
        for (int left = in.readLength(); left > 0; left--) {
            long first = in.readNumber(1, Wire.LAST_INSTANCE);
            set.add(first, in.readNumber(first, Wire.LAST_INSTANCE));
        }
        return set;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof InstanceSet set && Arrays.equals(bounds, 0, 2 * runs, set.bounds, 0, 2 * set.runs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(Arrays.copyOf(bounds, 2 * runs));
    }

    /** As in {@code up to 7, 9, 20 to 25}; of many runs only the lowest are named. */
    @Override
    public String toString() {
        if (runs == 0) {
            return "none";
        }
        return IntStream.range(0, Math.min(SHOWN, runs)).mapToObj(this::show).collect(Collectors.joining(", "))
                + (runs > SHOWN ? " and others up to " + highest() : "");
    }

    private String show(int run) {
        if (first(run) == 1) {
            return "up to " + last(run);
        }
        return first(run) == last(run) ? Long.toString(first(run)) : first(run) + " to " + last(run);
    }
}
