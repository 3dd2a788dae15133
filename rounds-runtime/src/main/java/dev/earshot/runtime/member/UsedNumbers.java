package dev.earshot.runtime.member;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.specs.api.Internal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The instance numbers that must not start again: all up to the highest, except for some gaps. The lowest gap closes
 * when there are too many, which bounds memory. So the set may gain numbers that nobody added. It never shrinks.
 *
 * @hidden
 */
@Internal
public final class UsedNumbers {
    static final int MOST_GAPS = 1 << 12;

    /** From the first unused number of a gap to its last. */
    private final TreeMap<Long, Long> gaps = new TreeMap<>();

    private long highest = Long.MIN_VALUE;

    /** The highest one; {@link Long#MIN_VALUE} at first. */
    public long highest() {
        return highest;
    }

    long floor() {
        return gaps.isEmpty() ? highest : gaps.firstKey() - 1;
    }

    /** Whether half of the gaps that it can remember lie above the number. */
    boolean hasManyGapsAbove(long number) {
        return gaps.size() >= MOST_GAPS / 2 && gaps.tailMap(number).size() >= MOST_GAPS / 2;
    }

    /** Whether the number is used. */
    public boolean contains(long number) {
        return number <= highest && (gaps.isEmpty() || gapOf(number) == null);
    }

    private Map.Entry<Long, Long> gapOf(long number) {
        Map.Entry<Long, Long> gap = gaps.floorEntry(number);
        return gap != null && number <= gap.getValue() ? gap : null;
    }

    /** Uses one number. */
    public void add(long number) {
        if (number > highest && number == highest + 1) {
            highest = number;
            return;
        }
        if (number > highest) {
            leave(highest + 1, number - 1);
            highest = number;
            return;
        }
        Map.Entry<Long, Long> gap = gapOf(number);
        if (gap != null) {
            gaps.remove(gap.getKey());
            leave(gap.getKey(), number - 1);
            leave(number + 1, gap.getValue());
        }
    }

    /** Uses the numbers from first to last, inclusive; none if last is below first. */
    public void add(long first, long last) {
        if (first <= last) {
            Map.Entry<Long, Long> below = gapOf(first);
            Map.Entry<Long, Long> above = gapOf(last);
            gaps.subMap(first, true, last, true).clear();
            if (below != null && below.getKey() < first) {
                leave(below.getKey(), first - 1);
            }
            if (above != null && last < above.getValue()) {
                leave(last + 1, above.getValue());
            }
            if (first > highest) {
                leave(highest + 1, first - 1);
            }
            highest = Math.max(highest, last);
        }
    }

    /**
     * Gives the first and the last number of each range of used numbers, in ascending order. The lowest range begins at
     * {@link Long#MIN_VALUE}, which counts as used.
     */
    public void forEachRange(BiConsumer<Long, Long> range) {
        long first = Long.MIN_VALUE;
        for (Map.Entry<Long, Long> gap : gaps.entrySet()) {
            range.accept(first, gap.getKey() - 1);
            first = gap.getValue() + 1;
        }
        range.accept(first, highest);
    }

    private void leave(long first, long last) {
        if (first <= last) {
            gaps.put(first, last);
        }
        if (gaps.size() > MOST_GAPS) {
            gaps.pollFirstEntry();
        }
    }

    void addUpTo(long number) {
        if (gaps.isEmpty()) {
            highest = Math.max(highest, number);
        } else {
            add(number);
            gaps.headMap(number).clear();
        }
    }

    /** Returns an independent copy. */
    public UsedNumbers copy() {
        UsedNumbers copy = new UsedNumbers();
        copy.highest = highest;
        copy.gaps.putAll(gaps);
        return copy;
    }

    /** Writes them. */
    public void write(ByteWriter out) {
        out.writeNumber(highest);
        out.writeNumber(gaps.size());
        gaps.forEach((first, last) -> {
            out.writeNumber(first);
            out.writeNumber(last);
        });
    }

    /** Reads what was written. */
    public static UsedNumbers read(ByteReader in) {
        UsedNumbers used = new UsedNumbers();
        used.highest = in.readNumber();
        for (int left = in.readLength(); left > 0; left--) {
            used.leave(in.readNumber(), in.readNumber());
        }
        return used;
    }
}
