package dev.earshot.log.replica;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** The last applied slots, which are kept in memory for members that lag. */
final class LogTail {
    private static final long MOST_OF_ALL_LOGS = 128 << 20;

    /** About what a batch, and each of its parts, takes on the heap beyond its weight. */
    private static final int OBJECT_BYTES = 100;

    /** The tails of a host. When they take too much, all give way, so that idle logs cannot starve a busy one. */
    static final class Pool {
        private final List<LogTail> tails = new ArrayList<>();
        private long most = MOST_OF_ALL_LOGS;
        private long heap;
        private final long memory;

        Pool(long memory) {
            this.memory = memory;
        }
    }

    private final Pool pool;
    private final ArrayDeque<LogBatch> values = new ArrayDeque<>();
    private long first = 1;
    private long bytes;

    LogTail(Pool pool) {
        this.pool = pool;
        pool.tails.add(this);
    }

    /** The first slot that is kept, or the next if none is. */
    long first() {
        return first;
    }

    /** The last slot that was added, kept or not. */
    long last() {
        return first + values.size() - 1;
    }

    /** The earliest slot after which all are kept, and weigh no more than this together. */
    long slotBeforeLast(long most) {
        long slot = last();
        long weight = 0;
        for (Iterator<LogBatch> each = values.descendingIterator(); each.hasNext(); slot--) {
            weight += each.next().weight();
            if (weight > most) {
                break;
            }
        }
        return slot;
    }

    void add(LogBatch value) {
        values.add(value);
        count(value, 1);
    }

    /** Drops the slots up to this one, and the oldest while they weigh more than this. */
    void trim(long through, long most) {
        while (!values.isEmpty() && (first <= through || bytes > most)) {
            drop(1);
        }
        pool.most = Math.max(pool.most, most);
        while (pool.heap > Math.min(pool.most, pool.memory)) {
            pool.tails.forEach(tail -> tail.drop((tail.values.size() + 1) / 2));
        }
    }

    /** Drops all; the next slot follows this one. */
    void reset(long slot) {
        drop(values.size());
        first = slot + 1;
    }

    private void drop(int slots) {
        for (int i = 0; i < slots; i++) {
            count(values.removeFirst(), -1);
        }
        first += slots;
    }

    private void count(LogBatch value, long sign) {
        bytes += sign * value.weight();
        pool.heap += sign * (value.weight() + OBJECT_BYTES * (value.parts().size() + 1L));
    }

    /** Hands over the slots that follow this one, until they weigh as much as a large command. */
    void after(long slot, Consumer<LogMessage.Decided> to) {
        long number = first;
        long weight = 0;
        for (Iterator<LogBatch> each = values.iterator(); each.hasNext() && weight < LogLimits.COMMAND; number++) {
            LogBatch value = each.next();
            if (number > slot) {
                weight += value.weight();
                to.accept(new LogMessage.Decided(number, value));
            }
        }
    }
}
