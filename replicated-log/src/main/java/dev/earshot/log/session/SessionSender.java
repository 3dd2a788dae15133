package dev.earshot.log.session;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a session, in a member or a client. It packs requests into chunks and keeps those until they are
 * answered. The log applies the chunks of a session in order, so requests are applied in the order of {@link #add}.
 */
public final class SessionSender {
    private static final int MOST_CHUNKS = 64;
    private static final int MOST_BYTES = 4 << 20;

    private static final class Sent {
        final RequestChunk chunk;
        final SessionRequest[] requests;
        boolean repeated;

        Sent(RequestChunk chunk, SessionRequest[] requests) {
            this.chunk = chunk;
            this.requests = requests;
        }
    }

    private final LongSupplier random;
    private final ArrayDeque<SessionRequest> waiting = new ArrayDeque<>();
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private SessionRequest[] packing = new SessionRequest[1];
    private long id;
    private long born;
    private long number;
    private long sentBytes;
    private long since;

    /** A session that draws its names from this source. */
    public SessionSender(LongSupplier random) {
        this.random = random;
        this.id = random.getAsLong();
    }

    /** The name under which it sends at present. */
    public long id() {
        return id;
    }

    /** Whether no request waits. */
    public boolean isIdle() {
        return waiting.isEmpty() && sent.isEmpty();
    }

    /** The time of the last answer, or of the oldest request if that is later. */
    public long since() {
        return since;
    }

    /** The weight of the chunks that have no answer. */
    public long unanswered() {
        return sentBytes;
    }

    /** Takes a request. */
    public void add(SessionRequest request, long now) {
        if (isIdle()) {
            since = now;
        }
        waiting.add(request);
    }

    /**
     * The next chunk to send, unless nothing waits or too much is unanswered.
     *
     * @param commit a recent slot that is known to be committed
     */
    public @Nullable RequestChunk next(long commit) {
        if (waiting.isEmpty() || sent.size() >= MOST_CHUNKS || sentBytes >= MOST_BYTES) {
            return null;
        }
        if (number == 0) {
            born = commit;
        }
        if (packing.length < waiting.size()) {
            packing = new SessionRequest[Math.min(2 * waiting.size(), LogLimits.BATCH / LogLimits.OVERHEAD + 1)];
        }
        RequestChunk.Kind kind = waiting.getFirst().kind();
        int count = 0;
        int weight = 0;
        while (weight < LogLimits.BATCH
                && !waiting.isEmpty()
                && waiting.getFirst().kind() == kind) {
            packing[count] = waiting.removeFirst();
            weight += packing[count++].command().length + LogLimits.OVERHEAD;
        }
        SessionRequest[] requests = Arrays.copyOf(packing, count);
        Arrays.fill(packing, 0, count, null);
        byte[][] commands = new byte[count][];
        for (int i = 0; i < count; i++) {
            commands[i] = requests[i].command();
        }
        RequestChunk chunk = new RequestChunk(id, born, number + 1, number - sent.size(), kind, commands, weight);
        number++;
        sent.add(new Sent(chunk, requests));
        sentBytes += weight;
        return chunk;
    }

    /** Hands over the unanswered chunks again, in order. */
    public void repeat(Consumer<RequestChunk> to) {
        for (Sent each : sent) {
            each.repeated = true;
            to.accept(each.chunk);
        }
    }

    /** Completes the requests of the oldest unanswered chunk, if these are its answers. */
    public void answered(ChunkAnswers answers, long now) {
        Sent oldest = sent.peekFirst();
        if (oldest == null || answers.session() != id || answers.number() != oldest.chunk.number()) {
            return;
        }
        since = now;
        if (answers.isEvicted()) {
            evicted();
            return;
        }
        if (answers.answers().length != oldest.requests.length) {
            return;
        }
        sent.removeFirst();
        sentBytes -= oldest.chunk.weight();
        for (int i = 0; i < oldest.requests.length; i++) {
            oldest.requests[i].answered(answers.index() + i, answers.answers()[i]);
        }
    }

    /** A session that was evicted while it was idle goes on under a new name. Otherwise the outcome is unknown. */
    private void evicted() {
        if (sent.getFirst().repeated) {
            fail(
                    RequestFailure.EVICTED,
                    "the log has evicted the session, so the command may or may not have been applied");
            return;
        }
        while (!sent.isEmpty()) {
            SessionRequest[] requests = sent.removeLast().requests;
            for (int i = requests.length - 1; i >= 0; i--) {
                waiting.addFirst(requests[i]);
            }
        }
        rename();
    }

    /** Fails all requests, and goes on under a new name. */
    public void fail(RequestFailure failure, String message) {
        List<SessionRequest> failed = new ArrayList<>();
        sent.forEach(each -> Collections.addAll(failed, each.requests));
        failed.addAll(waiting);
        sent.clear();
        waiting.clear();
        rename();
        failed.forEach(request -> request.failed(failure, message));
    }

    private void rename() {
        id = random.getAsLong();
        number = 0;
        sentBytes = 0;
    }
}
