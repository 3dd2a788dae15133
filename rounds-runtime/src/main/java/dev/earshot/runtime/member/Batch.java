package dev.earshot.runtime.member;

import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.specs.api.Internal;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * Messages of one process to another, of any instances and rounds, sent together.
 *
 * @hidden
 */
@Internal
public final class Batch {
    /**
     * The kinds of entries. ROUND and PRESENT each have one value for each
     * {@link dev.earshot.runtime.core.SenderStatus}.
     */
    static final byte ROUND = 0;

    static final byte PRESENT = 3;
    static final byte DONE = 6;
    static final byte TOLD = 7;
    /** The sender takes no part in the instance, and never will again. */
    static final byte GONE = 8;
    /** The sender begins the instance. It says so only to let the report of the batch travel. */
    static final byte REPORT = 9;

    int size;
    byte[] kinds;
    long[] instances;
    int[] rounds;
    Object[] payloads;
    /** The delay of each entry in nanoseconds; null if nothing is delayed. */
    long[] delays;

    /** It arrives with the first entry; usually null. */
    PaceReport report;

    Batch(int capacity) {
        this.kinds = new byte[capacity];
        this.instances = new long[capacity];
        this.rounds = new int[capacity];
        this.payloads = new Object[capacity];
    }

    void add(byte kind, long instance, int round, Object payload) {
        if (size == kinds.length) {
            grow();
        }
        kinds[size] = kind;
        instances[size] = instance;
        rounds[size] = round;
        payloads[size] = payload;
        if (delays != null) {
            delays[size] = 0;
        }
        size++;
    }

    void addDelayed(byte kind, long instance, int round, Object payload, long delay) {
        add(kind, instance, round, payload);
        if (delay > 0) {
            delays = delays == null ? new long[kinds.length] : delays;
            delays[size - 1] = delay;
        }
    }

    private void grow() {
        int capacity = 2 * size;
        kinds = Arrays.copyOf(kinds, capacity);
        instances = Arrays.copyOf(instances, capacity);
        rounds = Arrays.copyOf(rounds, capacity);
        payloads = Arrays.copyOf(payloads, capacity);
        if (delays != null) {
            delays = Arrays.copyOf(delays, capacity);
        }
    }

    /** Looks at a message. */
    @FunctionalInterface
    public interface Look {
        /**
         * A message of a round.
         *
         * @param delay how many nanoseconds it takes
         */
        void message(long instance, int round, long delay);
    }

    /** Looks at all messages of rounds. */
    public void look(Look look) {
        for (int i = 0; i < size; i++) {
            if (kinds[i] < PRESENT) {
                look.message(instances[i], rounds[i], delay(i));
            }
        }
    }

    /** The delay of the entry in nanoseconds, from the arrival of the batch. */
    long delay(int i) {
        return delays == null ? 0 : delays[i];
    }

    /** Keeps only the round messages that the receiver hears. */
    void sift(int from, int to, FilteringTransport.Hearing hearing) {
        keep(i -> kinds[i] < PRESENT && hearing.hears(to, rounds[i], from));
    }

    /** Keeps only the entries whose index passes the test. */
    void keep(IntPredicate isKept) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (isKept.test(i)) {
                kinds[kept] = kinds[i];
                instances[kept] = instances[i];
                rounds[kept] = rounds[i];
                payloads[kept] = payloads[i];
                if (delays != null) {
                    delays[kept] = delays[i];
                }
                kept++;
            }
        }
        cut(kept);
    }

    /**
     * Rewrites it for a member that does not know silence. That member only learns in which round the sender is, and waits as
     * it always did.
     */
    public void replaceSilenceByPresence() {
        for (int i = 0; i < size; i++) {
            if (payloads[i] == NullMessage.SILENCE) {
                kinds[i] = (byte) (kinds[i] - ROUND + PRESENT);
                payloads[i] = null;
            }
        }
    }

    /** Whether it was sent only for the sake of its report. Flow control is then to act as if it had not been sent. */
    boolean isOnlyReport() {
        int reports = 0;
        while (reports < size && kinds[reports] == REPORT) {
            reports++;
        }
        return reports > 0 && reports == size;
    }

    /** The number of messages. */
    public int size() {
        return size;
    }

    /**
     * The instance of the message with this index.
     */
    public long instance(int i) {
        return instances[Objects.checkIndex(i, size)];
    }

    /** Keeps the first messages and drops the rest. */
    public void cut(int kept) {
        Arrays.fill(payloads, kept, size, null);
        size = kept;
    }

    /** The highest instance number in the batch; {@link Long#MIN_VALUE} if it is empty. */
    public long highest() {
        long highest = Long.MIN_VALUE;
        for (int i = 0; i < size; i++) {
            highest = Math.max(highest, instances[i]);
        }
        return highest;
    }

    /** Moves the second half of the messages to a new batch. There must be at least two. */
    public Batch split() {
        Batch second = new Batch(size - size / 2);
        for (int i = size / 2; i < size; i++) {
            second.addDelayed(kinds[i], instances[i], rounds[i], payloads[i], delay(i));
        }
        cut(size / 2);
        return second;
    }
}
