package dev.earshot.runtime.progress;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a process of a waiting algorithm sent in rounds that it has left far behind, for another that is still there.
 *
 * <p>Its size is bounded, so it keeps the oldest rounds: the other needs those first, and may be able to leap over the
 * rest. Rounds that send the same as a phase before share an entry. So a majority that cannot decide without the other,
 * and repeats itself, needs a few entries for any number of rounds.
 */
public final class SentMessageArchive {
    /** It has at most this many entries. */
    private static final int ENTRIES = 256;

    /** The messages, by receiver, of the rounds first, first + a phase, …, last. */
    private record Entry(int first, int last, List<Object> messages) {}

    private final int n;
    private final RoundOrder order;
    private final MessageRetention retention;
    private final List<Entry> entries = new ArrayList<>();

    SentMessageArchive(int n, RoundOrder order, MessageRetention retention) {
        this.n = n;
        this.order = order;
        this.retention = retention;
    }

    /** The process is about to forget a round, in which it sent each receiver this. */
    public void offer(int round, IntFunction<Object> sent) {
        if (!retention.isWanted(round)) {
            return;
        }
        List<Object> messages = IntStream.range(0, n).mapToObj(sent).toList();
        int before = find(round - order.perPhase());
        if (before >= 0
                && order.place(round) == order.place(entries.get(before).first)
                && IntStream.range(0, n)
                        .allMatch(q -> Content.same(entries.get(before).messages.get(q), messages.get(q)))) {
            entries.set(before, new Entry(entries.get(before).first, round, messages));
        } else if (entries.size() < ENTRIES) {
            entries.add(new Entry(round, round, messages));
        }
    }

    /** What the receiver was sent in the round; null if that is not kept. */
    public @Nullable Object sent(int round, int to) {
        int index = find(round);
        return index < 0 ? null : entries.get(index).messages.get(to);
    }

    private int find(int round) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry it = entries.get(i);
            if (it.first <= round && round <= it.last && (round - it.first) % order.perPhase() == 0) {
                return i;
            }
        }
        return -1;
    }
}
