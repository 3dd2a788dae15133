package dev.earshot.log.service.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.earshot.log.StateMachine.Snapshot;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The keys that live at the log's time. They are spread over copy-on-write buckets: a snapshot takes the list of
 * buckets, and the first write to a bucket after that copies it.
 */
final class Keyspace {
    /** The deadline of a key that does not expire. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int BUCKET_BITS = 12;
    static final int BUCKETS = 1 << BUCKET_BITS;
    /** About what the objects around a key and its value take. */
    private static final int OVERHEAD = 160;

    static final int SMALL = 1 << 12;

    /** @param deadline the last millisecond in which the key lives */
    @SuppressWarnings("ArrayRecordComponent") // never changed, never compared
    record Entry(String key, byte[] value, long deadline, long hash, long revision) {}

    /** The lengths of the values that are longer than {@link #SMALL}. Any thread may read it. */
    final Map<String, Integer> large = new ConcurrentHashMap<>();

    final OperationBudget effort = new OperationBudget();
    /** How far the log's time is ahead of the date, in milliseconds. */
    long skew;

    private final List<Map<String, Entry>> buckets = new ArrayList<>(Collections.nCopies(BUCKETS, Map.of()));
    /** The buckets that no snapshot shares. */
    private final BitSet owned = new BitSet(BUCKETS);

    private final TreeSet<Entry> expiring =
            new TreeSet<>(Comparator.comparingLong(Entry::deadline).thenComparing(Entry::key));
    private long now;
    private long size;
    private long bytes;

    /** How many values have lengths of so many bits, and a bit for each count that is positive. */
    private final long[] byLength = new long[Integer.SIZE];

    private int lengths;
    private long digest;
    /** Counts changes from the first operation of version 2 on. Until then it is 0, and the state is one of version 1. */
    private long revision;

    private final RecentDeletions deletions = new RecentDeletions();
    /** During a transaction, the entry that each changed key had before it. */
    private @Nullable Map<String, Optional<Entry>> undo;

    long revision() {
        return revision;
    }

    void countRevisions() {
        revision = Math.max(revision, 1);
    }

    private long nextRevision() {
        return revision == 0 ? 0 : ++revision;
    }

    long now() {
        return now;
    }

    long size() {
        return size;
    }

    /** The sum of the entries' hashes, and a hash of what version 2 adds. */
    long digest() {
        return digest + mix(mix(revision) + skew);
    }

    long firstDeadline() {
        return expiring.isEmpty() ? NEVER : expiring.first().deadline();
    }

    KeyValueStore.Usage usage() {
        return new KeyValueStore.Usage(
                size,
                expiring.size(),
                bytes,
                firstDeadline(),
                skew,
                Math.min(KeyValueStore.VALUE_BYTES, Integer.highestOneBit(lengths)));
    }

    /** Moves the time, and removes the keys that have expired. */
    void advance(long millis) {
        now = millis;
        while (firstDeadline() < now) {
            remove(expiring.first().key());
        }
    }

    @Nullable
    Entry get(String key) {
        return buckets.get(bucket(key)).get(key);
    }

    Set<String> namesIn(int bucket) {
        return buckets.get(bucket).keySet();
    }

    void put(String key, byte[] value, long deadline) {
        effort.spend(value.length / 16);
        Entry old = insert(entry(key, value, deadline, nextRevision()));
        if (undo != null) {
            undo.putIfAbsent(key, Optional.ofNullable(old));
        }
    }

    private static Entry entry(String key, byte[] value, long deadline, long revision) {
        long hash = mix(mix(checksum(key.getBytes(ISO_8859_1)) << 32 | checksum(value)) + deadline);
        return new Entry(key, value, deadline, hash, revision);
    }

    private @Nullable Entry insert(Entry entry) {
        if (entry.value().length > SMALL) {
            large.put(entry.key(), entry.value().length);
        }
        Entry old = forget(writable(entry.key()).put(entry.key(), entry));
        count(entry, 1);
        if (entry.deadline() != NEVER) {
            expiring.add(entry);
        }
        return old;
    }

    /** The entry that the key had. */
    @Nullable
    Entry remove(String key) {
        Entry old = forget(writable(key).remove(key));
        if (old != null && undo != null) {
            undo.putIfAbsent(key, Optional.of(old));
        } else if (old != null && revision > 0) {
            deletions.add(key, nextRevision());
        }
        return old;
    }

    /** Removes all keys. In a transaction, it stops when the effort is exhausted. */
    void clear() {
        if (undo == null && size > RecentDeletions.KEPT) {
            Collections.fill(buckets, Map.of());
            owned.clear();
            expiring.clear();
            large.clear();
            size = 0;
            bytes = 0;
            lengths = 0;
            Arrays.fill(byLength, 0);
            digest = 0;
            deletions.forgetThrough(nextRevision());
        }
        effort.spend(4L * BUCKETS + 4 * size * OperationBudget.KEY);
        for (int bucket = 0; size > 0 && !effort.isExhausted(); bucket++) {
            new TreeSet<>(namesIn(bucket)).forEach(this::remove);
        }
    }

    /** Keeps the changes of the action if it returns true, and undoes them otherwise. */
    boolean atomically(BooleanSupplier action) {
        Map<String, Optional<Entry>> before = new LinkedHashMap<>();
        undo = before;
        boolean commits = action.getAsBoolean();
        undo = null;
        before.forEach((key, old) -> {
            if (!commits) {
                old.ifPresentOrElse(this::insert, () -> forget(writable(key).remove(key)));
            } else if (get(key) == null) {
                deletions.add(key, nextRevision());
            }
        });
        return commits;
    }

    /** Whether a key of one of these operations may have changed after that operation's revision. */
    boolean hasChanged(List<KeyValueOperation> watches) {
        Map<Long, Long> missing = new HashMap<>();
        for (KeyValueOperation watch : watches) {
            for (String key : watch.keys().toList()) {
                Entry entry = get(key);
                if (entry == null) {
                    missing.merge(RecentDeletions.hash(key), watch.number(), Math::min);
                } else if (entry.revision() > watch.number()) {
                    return true;
                }
            }
        }
        return deletions.anyAfter(missing, effort);
    }

    private @Nullable Entry forget(@Nullable Entry entry) {
        if (entry != null && entry.value().length > SMALL) {
            Entry next = get(entry.key());
            if (next == null || next.value().length <= SMALL) {
                large.remove(entry.key());
            }
        }
        if (entry != null) {
            count(entry, -1);
            if (entry.deadline() != NEVER) {
                expiring.remove(entry);
            }
        }
        return entry;
    }

    private void count(Entry entry, long sign) {
        size += sign;
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(entry.value().length);
        byLength[bits] += sign;
        lengths = byLength[bits] > 0 ? lengths | (1 << bits) : lengths & ~(1 << bits);
        bytes += sign * (OVERHEAD + entry.key().length() + entry.value().length);
        digest += sign * entry.hash();
    }

    private Map<String, Entry> writable(String key) {
        int index = bucket(key);
        if (!owned.get(index)) {
            buckets.set(index, new HashMap<>(buckets.get(index)));
            owned.set(index);
        }
        return buckets.get(index);
    }

    private static int bucket(String key) {
        return (int) (mix(key.hashCode()) >>> (Long.SIZE - BUCKET_BITS));
    }

    private static long checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }

    /** The finaliser of SplitMix64. */
    private static long mix(long bits) {
        long z = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Equal states give equal bytes. */
    Snapshot snapshot() {
        List<Map<String, Entry>> shared = List.copyOf(buckets);
        long time = now;
        long count = size;
        long changes = revision;
        long ahead = skew;
        byte[] deleted = deletions.bytes();
        owned.clear();
        return stream -> {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
            out.writeByte(changes == 0 ? 1 : 2);
            if (changes > 0) {
                out.writeLong(changes);
                out.writeLong(ahead);
                out.write(deleted);
            }
            out.writeLong(time);
            out.writeLong(count);
            for (Map<String, Entry> bucket : shared) {
                for (Entry entry : new TreeMap<>(bucket).values()) {
                    out.writeInt(entry.key().length());
                    out.write(entry.key().getBytes(ISO_8859_1));
                    out.writeInt(entry.value().length);
                    out.write(entry.value());
                    out.writeLong(entry.deadline());
                    if (changes > 0) {
                        out.writeLong(entry.revision());
                    }
                }
            }
            out.flush();
        };
    }

    /** Fills an empty keyspace from a snapshot. */
    void read(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        int version = in.readByte();
        KeyValueFormat.requireKnown("snapshot", version);
        if (version > 1) {
            revision = in.readLong();
            skew = in.readLong();
            deletions.read(in);
        }
        now = in.readLong();
        for (long count = in.readLong(); count > 0; count--) {
            insert(entry(new String(bytes(in), ISO_8859_1), bytes(in), in.readLong(), version > 1 ? in.readLong() : 0));
        }
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > KeyValueStore.VALUE_BYTES) {
            throw new IOException("a snapshot of the key-value store has a key or value of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
