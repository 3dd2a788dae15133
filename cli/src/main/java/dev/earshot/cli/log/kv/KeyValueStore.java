package dev.earshot.cli.log.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.cli.log.kv.Keyspace.Entry;
import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Redis's strings as a state machine. Members compare the answers to commands, so replies and limits are part of the
 * command format.
 */
public final class KeyValueStore implements StateMachine {
    /** The name of its log. */
    public static final String LOG = "kv";

    /** The longest value. */
    static final int VALUE_BYTES = 1 << 20;

    /** No further operation runs once the replies have this many bytes, because sessions store answers. */
    private static final int ANSWER_BYTES = 1 << 18;

    /**
     * What the store holds.
     *
     * @param bytes an estimate of the heap that it takes
     * @param firstDeadline after this millisecond a key expires
     */
    public record Usage(long keys, long expiring, long bytes, long firstDeadline) {}

    private Keyspace keys = new Keyspace();
    private volatile Usage usage = keys.usage();

    /** As of the last command. Any thread may ask. */
    public Usage usage() {
        return usage;
    }

    /** Runs the operations until the answer is full. A read that does not fit is left for {@link #read}. */
    @Override
    public byte[] apply(byte[] command) {
        List<Reply> replies = new ArrayList<>();
        long size = 0;
        for (Operation operation : CommandFormat.operations(command)) {
            Reply reply = run(operation, keys.now());
            size += reply.size();
            if (size <= ANSWER_BYTES || operation.kind().writes()) {
                replies.add(reply);
            }
            if (size > ANSWER_BYTES) {
                break;
            }
        }
        usage = keys.usage();
        return CommandFormat.answer(replies);
    }

    /**
     * Answers the first of these reads: until the replies are large, or a read would see a key that is due by the
     * member's clock. Only the log's time ends a key, so that read has to go through the log.
     */
    public List<Reply> read(List<Operation> reads, long clock) {
        List<Reply> replies = new ArrayList<>();
        long size = 0;
        for (Operation operation : reads) {
            if (size > ANSWER_BYTES || seesDueKey(operation, clock)) {
                break;
            }
            Reply reply = run(operation, Math.max(clock, keys.now()));
            size += reply.size();
            replies.add(reply);
        }
        return replies;
    }

    private boolean seesDueKey(Operation read, long clock) {
        return keys.firstDeadline() < clock
                && (read.kind() == Operation.Kind.DBSIZE
                        || keys(read).map(keys::get).anyMatch(entry -> entry != null && entry.deadline() < clock));
    }

    private Reply run(Operation operation, long time) {
        return switch (operation.kind()) {
            case GET -> value(keys.get(operation.key(0)));
            case MGET ->
                Reply.array(keys(operation).map(key -> value(keys.get(key))).toList());
            case EXISTS ->
                Reply.integer(
                        keys(operation).filter(key -> keys.get(key) != null).count());
            case DBSIZE -> Reply.integer(keys.size());
            case TTL -> timeToLive(keys.get(operation.key(0)), time, 1000);
            case PTTL -> timeToLive(keys.get(operation.key(0)), time, 1);
            case SET -> set(operation);
            case MSET -> setAll(operation);
            case DEL -> delete(operation);
            case INCRBY -> add(operation.key(0), operation.number());
            case APPEND -> append(operation.key(0), operation.arguments().get(1));
        };
    }

    private static Stream<String> keys(Operation operation) {
        return IntStream.range(0, operation.arguments().size()).mapToObj(operation::key);
    }

    private static Reply value(@Nullable Entry entry) {
        return entry == null ? Reply.NIL : Reply.bulk(entry.value());
    }

    private static Reply timeToLive(@Nullable Entry entry, long time, int unit) {
        if (entry == null || entry.deadline() == Keyspace.NEVER) {
            return Reply.integer(entry == null ? -2 : -1);
        }
        return Reply.integer((entry.deadline() - time + unit / 2) / unit);
    }

    private Reply set(Operation set) {
        String key = set.key(0);
        Entry old = keys.get(key);
        boolean allowed = !set.has(old == null ? Operation.XX : Operation.NX);
        if (allowed) {
            long life = Math.min(set.number(), Keyspace.NEVER - 1 - keys.now());
            keys.put(key, set.arguments().get(1), life > 0 ? keys.now() + life : Keyspace.NEVER);
        }
        return set.has(Operation.GET) ? value(old) : allowed ? Reply.OK : Reply.NIL;
    }

    private Reply setAll(Operation pairs) {
        for (int i = 0; i < pairs.arguments().size(); i += 2) {
            keys.put(pairs.key(i), pairs.arguments().get(i + 1), Keyspace.NEVER);
        }
        return Reply.OK;
    }

    private Reply delete(Operation operation) {
        long before = keys.size();
        keys(operation).forEach(keys::remove);
        return Reply.integer(before - keys.size());
    }

    private Reply add(String key, long increment) {
        Entry old = keys.get(key);
        OptionalLong value = old == null ? OptionalLong.of(0) : Operation.integer(old.value());
        if (value.isEmpty()) {
            return Reply.NO_INTEGER;
        }
        long sum = value.getAsLong() + increment;
        if ((sum < value.getAsLong()) != (increment < 0)) {
            return Reply.error("ERR increment or decrement would overflow");
        }
        keys.put(key, Long.toString(sum).getBytes(ISO_8859_1), old == null ? Keyspace.NEVER : old.deadline());
        return Reply.integer(sum);
    }

    private Reply append(String key, byte[] tail) {
        Entry old = keys.get(key);
        byte[] head = old == null ? new byte[0] : old.value();
        int length = head.length + tail.length;
        if (length > VALUE_BYTES) {
            return Reply.error("ERR string exceeds maximum allowed size (1 MiB)");
        }
        byte[] value = ByteBuffer.allocate(length).put(head).put(tail).array();
        keys.put(key, value, old == null ? Keyspace.NEVER : old.deadline());
        return Reply.integer(length);
    }

    @Override
    public void advance(long millis) {
        keys.advance(millis);
        if (keys.size() != usage.keys()) {
            usage = keys.usage();
        }
    }

    @Override
    public long digest() {
        return keys.digest();
    }

    @Override
    public Snapshot snapshot() {
        return keys.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        // the old keys go first, so that the heap need not hold both
        keys = new Keyspace();
        keys.read(in);
        usage = keys.usage();
    }
}
