package dev.earshot.log.service.resp;

import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueFormat;
import dev.earshot.log.service.kv.KeyValueOperation;
import dev.earshot.log.service.kv.KeyValueOperation.Kind;
import dev.earshot.log.service.kv.RespReply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * What a connection has watched and queued, and then its EXEC. WATCH only reads the store's revision, and EXEC is one
 * operation that carries it. So the log keeps nothing for a connection.
 */
final class RedisTransaction implements RespRequestAction.Stored {
    /** Leaves room for the headers of the command and of EXEC. */
    private static final int MOST_WEIGHT = ReplicatedLog.MAX_COMMAND_BYTES - 32;
    /** About what the objects around a watched key or a queued word take. */
    private static final int OVERHEAD = 128;

    private static final RespRequestAction QUEUED = RespRequestAction.reply(RespReply.line("+QUEUED"));
    private static final RespRequestAction TOO_LARGE =
            RespRequestAction.refusal("ERR the limit of a transaction, with its watched keys, is 1 MiB; split it");

    private static final class Watch implements RespRequestAction.Stored {
        private final List<byte[]> keys;
        /** If WATCH fails, every key counts as changed. */
        private long revision = -1;

        Watch(List<byte[]> keys) {
            this.keys = keys;
        }

        @Override
        public KeyValueOperation operation() {
            return new KeyValueOperation(Kind.WATCH, 0, revision, keys);
        }

        @Override
        public RespReply finish(RespReply reply) {
            revision = reply.number();
            return RespReply.OK;
        }
    }

    private final Set<ByteBuffer> watched = new HashSet<>();
    private final List<Watch> watches = new ArrayList<>();
    private final List<RespRequestAction> queued = new ArrayList<>();
    private boolean isOpen;
    private boolean hasFailed;
    private int weight;
    private int words;

    /** Whether MULTI has come. */
    boolean isOpen() {
        return isOpen;
    }

    void open() {
        isOpen = true;
    }

    /** An estimate of the heap that it takes. */
    long held() {
        return weight + (long) OVERHEAD * words;
    }

    int words() {
        return words;
    }

    RespRequestAction watch(RespRequestReader.Request request) {
        if (!admits(request)) {
            return TOO_LARGE;
        }
        List<byte[]> added = request.words().stream()
                .skip(1)
                .filter(key -> watched.add(ByteBuffer.wrap(key)))
                .toList();
        if (added.isEmpty()) {
            return RespRequestAction.reply(RespReply.OK);
        }
        Watch watch = new Watch(added);
        watches.add(watch);
        count(request);
        return watch;
    }

    RespRequestAction queue(RespRequestAction step, RespRequestReader.Request request) {
        if (step instanceof RespRequestAction.Refused) {
            hasFailed = true;
            return step;
        }
        if (!admits(request)) {
            return TOO_LARGE;
        }
        queued.add(step);
        count(request);
        return QUEUED;
    }

    private boolean admits(RespRequestReader.Request request) {
        boolean fits = weight + request.weight() <= MOST_WEIGHT;
        hasFailed |= !fits;
        return fits;
    }

    private void count(RespRequestReader.Request request) {
        weight += request.weight();
        words += request.words().size();
    }

    @Override
    public boolean grows() {
        return queued.stream().anyMatch(step -> step instanceof RespRequestAction.Stored stored && stored.grows());
    }

    RespRequestAction execution() {
        return hasFailed
                ? RespRequestAction.error("EXECABORT Transaction discarded because of previous errors.")
                : this;
    }

    @Override
    public KeyValueOperation operation() {
        List<KeyValueOperation> operations = new ArrayList<>();
        watches.forEach(watch -> operations.add(watch.operation()));
        for (RespRequestAction step : queued) {
            if (step instanceof RespRequestAction.Stored stored) {
                operations.add(stored.operation());
            }
        }
        return KeyValueFormat.transaction(operations);
    }

    /** The commands that concern only the connection run now, since the others have. */
    @Override
    public RespReply finish(RespReply reply) {
        if (reply.isNil()) {
            return reply;
        }
        Iterator<RespReply> stored = reply.elements().iterator();
        return RespReply.array(
                queued.stream().map(step -> step.replyFrom(stored)).toList());
    }

    @Override
    public int weight() {
        return weight;
    }

    @Override
    public boolean awaitsReplies() {
        return !watches.isEmpty();
    }
}
