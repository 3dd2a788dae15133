package dev.earshot.log.service.kv;

import dev.earshot.log.LogInternals;
import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Redis's strings as a state machine. Members compare the answers to commands, so replies and limits are part of the
 * command format.
 */
public final class KeyValueStore implements StateMachine, LogInternals.Expiring {
    /** The name of its log. */
    public static final String LOG = "kv";

    /** The longest value. */
    static final int VALUE_BYTES = 1 << 20;

    /** No further operation runs once the replies have this many bytes, because sessions store answers. */
    private static final int ANSWER_BYTES = 1 << 18;

    /** No further operation runs once those before it have taken this many steps, in a state of version 2. */
    private static final int COMMAND_STEPS = OperationBudget.STEPS / 16;

    /**
     * What the store holds.
     *
     * @param bytes an estimate of the heap that it takes
     * @param firstDeadline after this millisecond a key expires
     * @param skew how many milliseconds the log's time is ahead of the date
     * @param longest no value is longer, and one has half of it
     */
    public record Usage(long keys, long expiring, long bytes, long firstDeadline, long skew, int longest) {}

    private volatile Keyspace keys = new Keyspace();
    private volatile Usage usage = keys.usage();

    /** As of the last command. Any thread may ask. */
    public Usage usage() {
        return usage;
    }

    /** About the most bytes of values that the answer to a command of these operations can have. Any thread may ask. */
    public int answerBytes(List<KeyValueOperation> run) {
        return (int) Math.min(valueBytes(run), ANSWER_BYTES + 2L * usage.longest());
    }

    private long valueBytes(List<KeyValueOperation> operations) {
        long bytes = 0;
        for (KeyValueOperation operation : operations) {
            bytes += switch (operation.kind()) {
                case GET, MGET, GETDEL, GETEX ->
                    operation.keys().mapToLong(this::valueBytes).sum();
                case SET, SETIF -> operation.has(KeyValueOperation.GET) ? valueBytes(operation.key(0)) : 0;
                case EXEC -> valueBytes(KeyValueFormat.operations(operation));
                case KEYS, SCAN -> VALUE_BYTES;
                default -> 0;
            };
        }
        return bytes;
    }

    private long valueBytes(String key) {
        return keys.large.getOrDefault(key, Math.min(Keyspace.SMALL, usage.longest()));
    }

    @Override
    public byte[] prolong(byte[] command, long millis) {
        return KeyValueFormat.prolonged(command, millis);
    }

    /** Runs the operations until the answer is full. A read that does not fit is left for {@link #read}. */
    @Override
    public byte[] apply(byte[] command) {
        List<RespReply> replies = new ArrayList<>();
        long size = 0;
        long steps = 0;
        for (KeyValueOperation operation : KeyValueFormat.operations(command)) {
            if (operation.version() > 1) {
                keys.countRevisions();
            }
            RespReply reply = run(operation, keys.now());
            size += reply.size();
            steps += keys.effort.spent();
            if (size <= ANSWER_BYTES || operation.kind().writes()) {
                replies.add(reply);
            }
            if (size > ANSWER_BYTES || (steps > COMMAND_STEPS && keys.revision() > 0)) {
                break;
            }
        }
        usage = keys.usage();
        return KeyValueFormat.answer(replies);
    }

    /**
     * Answers the first of these reads: until the replies are large, or a read would see a key that is due by the
     * member's clock. Only the log's time ends a key, so that read has to go through the log. So has the first WATCH,
     * which starts the count of revisions.
     */
    public List<RespReply> read(List<KeyValueOperation> reads, long clock) {
        List<RespReply> replies = new ArrayList<>();
        long size = 0;
        long steps = 0;
        for (KeyValueOperation operation : reads) {
            if (size > ANSWER_BYTES
                    || steps > COMMAND_STEPS
                    || seesDueKey(operation, clock)
                    || (operation.kind() == KeyValueOperation.Kind.WATCH && keys.revision() == 0)) {
                break;
            }
            RespReply reply = run(operation, Math.max(clock, keys.now()));
            size += reply.size();
            steps += keys.effort.spent();
            replies.add(reply);
        }
        return replies;
    }

    private RespReply run(KeyValueOperation operation, long time) {
        keys.effort.reset();
        return new KeyValueInterpreter(keys).run(operation, time);
    }

    private boolean seesDueKey(KeyValueOperation read, long clock) {
        return keys.firstDeadline() < clock
                && (read.kind() == KeyValueOperation.Kind.DBSIZE
                        || read.kind().lists()
                        || read.keys().map(keys::get).anyMatch(entry -> entry != null && entry.deadline() < clock));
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
    public boolean snapshotsInBackground() {
        return true;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        // the old keys go first, so that the heap need not hold both
        keys = new Keyspace();
        keys.read(in);
        usage = keys.usage();
    }
}
