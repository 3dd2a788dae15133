package dev.earshot.runtime.member;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A bounded store of messages for instances that have not started here. */
final class EarlyMessages {
    private record Message(int from, byte kind, int round, Object payload) {}

    /** Handles a message. */
    interface Handler {
        void handle(int from, byte kind, long number, int round, Object payload);
    }

    private final int most;
    private final TreeMap<Long, List<Message>> messages = new TreeMap<>();
    /** The instances in the order of their first messages. */
    private final Set<Long> arrivals = new LinkedHashSet<>();

    private int size;

    EarlyMessages(int most) {
        this.most = most;
    }

    /** Keeps a message. A full store drops the messages of the instance that has waited longest. Returns how many it dropped. */
    int keep(int from, byte kind, long number, int round, Object payload) {
        messages.computeIfAbsent(number, key -> new ArrayList<>()).add(new Message(from, kind, round, payload));
        arrivals.add(number);
        return ++size > most ? remove(arrivals.iterator().next()).size() : 0;
    }

    private List<Message> remove(Long number) {
        List<Message> kept = messages.remove(number);
        arrivals.remove(number);
        size -= kept.size();
        return kept;
    }

    /** Hands over the messages of the instances from first to last, inclusive. */
    void handOver(long first, long last, Handler handler) {
        for (Long number = messages.ceilingKey(first);
                number != null && number <= last;
                number = messages.higherKey(number)) {
            for (Message message : remove(number)) {
                handler.handle(message.from(), message.kind(), number, message.round(), message.payload());
            }
        }
    }

    int size() {
        return size;
    }

    void clear() {
        messages.clear();
        arrivals.clear();
        size = 0;
    }
}
