package dev.earshot.runtime.member;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Messages that came for instances that have not started here, by their numbers; a bounded number of them. */
final class EarlyMessages {
    private record Message(int from, byte kind, int round, Object payload) {}

    /** What becomes of a message. */
    interface Handler {
        void handle(int from, byte kind, long number, int round, Object payload);
    }

    private final int most;
    private final TreeMap<Long, List<Message>> messages = new TreeMap<>();
    private int size;

    EarlyMessages(int most) {
        this.most = most;
    }

    /** Keeps a message. Where there are too many, those of the lowest instance go: gives their number. */
    int keep(int from, byte kind, long number, int round, Object payload) {
        messages.computeIfAbsent(number, key -> new ArrayList<>()).add(new Message(from, kind, round, payload));
        int dropped = ++size > most ? messages.pollFirstEntry().getValue().size() : 0;
        size -= dropped;
        return dropped;
    }

    /** Hands over what came for the instances from the first to the last. */
    void handOver(long first, long last, Handler handler) {
        for (Long number = messages.ceilingKey(first);
                number != null && number <= last;
                number = messages.higherKey(number)) {
            List<Message> kept = messages.remove(number);
            size -= kept.size();
            for (Message message : kept) {
                handler.handle(message.from(), message.kind(), number, message.round(), message.payload());
            }
        }
    }

    int size() {
        return size;
    }

    void clear() {
        messages.clear();
        size = 0;
    }
}
