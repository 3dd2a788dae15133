package dev.earshot.log.replica;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Limits;
import dev.earshot.log.message.Message;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Consumer;

/** The last applied slots, which are kept in memory for members that lag. */
final class Tail {
    private static final long MOST_OF_ALL_LOGS = 128 << 20;

    private final Host host;
    private final ArrayDeque<Batch> values = new ArrayDeque<>();
    private long first = 1;
    private long bytes;

    Tail(Host host) {
        this.host = host;
    }

    /** The first slot that is kept, or the next if none is. */
    long first() {
        return first;
    }

    void add(Batch value) {
        values.add(value);
        count(value.weight());
    }

    /** Drops the slots up to this one, and the oldest while they weigh more than this. */
    void trim(long through, long most) {
        while (!values.isEmpty()
                && (first <= through || bytes > most || host.retained > Math.max(most, MOST_OF_ALL_LOGS))) {
            count(-values.removeFirst().weight());
            first++;
        }
    }

    /** Drops all; the next slot follows this one. */
    void reset(long slot) {
        values.clear();
        count(-bytes);
        first = slot + 1;
    }

    private void count(long weight) {
        bytes += weight;
        host.retained += weight;
    }

    /** Hands over the slots that follow this one, until they weigh as much as a large command. */
    void after(long slot, Consumer<Message.Decided> to) {
        long number = first;
        long weight = 0;
        for (Iterator<Batch> each = values.iterator(); each.hasNext() && weight < Limits.COMMAND; number++) {
            Batch value = each.next();
            if (number > slot) {
                weight += value.weight();
                to.accept(new Message.Decided(number, value));
            }
        }
    }
}
