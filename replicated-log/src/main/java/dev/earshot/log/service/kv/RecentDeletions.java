package dev.earshot.log.service.kv;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

/** The hashes of the keys that were deleted last. They show whether a missing key has existed since it was watched. */
final class RecentDeletions {
    static final int KEPT = 1 << 16;

    private final long[] hashes = new long[KEPT];
    private final long[] revisions = new long[KEPT];
    private int next;
    private int count;
    /** Deletions up to this revision may be missing. */
    private long forgotten;

    void add(String key, long revision) {
        add(hash(key), revision);
    }

    private void add(long hash, long revision) {
        if (count == KEPT) {
            forgotten = revisions[next];
        } else {
            count++;
        }
        hashes[next] = hash;
        revisions[next] = revision;
        next = (next + 1) % KEPT;
    }

    /** Any key may have been deleted at this revision. */
    void forgetThrough(long revision) {
        count = 0;
        forgotten = revision;
    }

    /** Whether one of the keys with these hashes may have been deleted after its revision. */
    boolean anyAfter(Map<Long, Long> watched, OperationBudget effort) {
        long oldest = watched.values().stream().reduce(Long.MAX_VALUE, Math::min);
        for (int age = 1; age <= count && revisions[at(age)] > oldest; age++) {
            effort.spend(2);
            if (revisions[at(age)] > watched.getOrDefault(hashes[at(age)], Long.MAX_VALUE)) {
                return true;
            }
        }
        return oldest < forgotten;
    }

    private int at(int age) {
        return Math.floorMod(next - age, KEPT);
    }

    /** FNV-1a, of 64 bits. */
    static long hash(String key) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ key.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    byte[] bytes() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Integer.BYTES + 2 * Long.BYTES * count);
        out.putLong(forgotten).putInt(count);
        for (int age = count; age > 0; age--) {
            out.putLong(hashes[at(age)]).putLong(revisions[at(age)]);
        }
        return out.array();
    }

    void read(DataInputStream in) throws IOException {
        forgetThrough(in.readLong());
        for (int left = in.readInt(); left > 0; left--) {
            add(in.readLong(), in.readLong());
        }
    }
}
