package dev.earshot.log.net;

import dev.earshot.log.session.RequestFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The questions of a client, of which a bounded number of bytes is on its way. They are numbered from 1. */
final class PendingQueries {
    private static final int MOST_BYTES = 4 << 20;

    private static final class Open {
        final ClientQuery question;
        final long id;
        final long born;
        long sent;
        int deferrals;

        Open(ClientQuery question, long id, long born) {
            this.question = question;
            this.id = id;
            this.born = born;
        }

        int weight() {
            return question.bytes().length + ClientWireFormat.QUERY_OVERHEAD;
        }
    }

    private final ArrayDeque<Open> waiting = new ArrayDeque<>();
    private final Map<Long, Open> asked = new LinkedHashMap<>();
    private long lastId;
    private int askedBytes;
    private long since;

    boolean isIdle() {
        return waiting.isEmpty() && asked.isEmpty();
    }

    /** The time of the last answer, or of the oldest question if that is later. */
    long since() {
        return since;
    }

    void add(ClientQuery question, long now) {
        if (isIdle()) {
            since = now;
        }
        waiting.add(new Open(question, ++lastId, now));
    }

    /** Sends new questions as far as there is room. */
    void send(FramedTcpConnection to, long now) {
        while (askedBytes < MOST_BYTES && !waiting.isEmpty()) {
            Open next = waiting.removeFirst();
            asked.put(next.id, next);
            askedBytes += next.weight();
            send(next, to, now);
        }
    }

    /** Sends those again that were last sent at least so long ago. */
    void repeat(FramedTcpConnection to, long now, long age) {
        for (Open each : asked.values()) {
            if (now - each.sent >= age) {
                send(each, to, now);
            }
        }
    }

    private static void send(Open open, FramedTcpConnection to, long now) {
        open.sent = now;
        to.write(ClientWireFormat.question(open.id, open.question.kind(), open.question.bytes()));
    }

    /** Whether the question is open, and this is the first time that its answer is put off. */
    boolean defer(long id) {
        Open open = asked.get(id);
        return open != null && open.deferrals++ == 0;
    }

    /** Takes out the question, if it is open and of this type. */
    <Q extends ClientQuery> Optional<Q> answered(long id, Class<Q> type, long now) {
        Open open = asked.get(id);
        if (open == null || !type.isInstance(open.question)) {
            return Optional.empty();
        }
        since = now;
        return Optional.of(type.cast(remove(open)));
    }

    private ClientQuery remove(Open open) {
        asked.remove(open.id);
        askedBytes -= open.weight();
        return open.question;
    }

    /** Whether the oldest is at least so old. */
    boolean isOverdue(long now, long age) {
        return !isIdle()
                && now - (asked.isEmpty() ? waiting : asked.values()).iterator().next().born >= age;
    }

    /** Fails those that are at least so old. */
    void fail(long now, long age, RequestFailure failure, String message) {
        List<ClientQuery> failed = new ArrayList<>();
        while (isOverdue(now, age)) {
            failed.add(
                    asked.isEmpty()
                            ? waiting.removeFirst().question
                            : remove(asked.values().iterator().next()));
        }
        failed.forEach(question -> question.failed(failure, message));
    }
}
