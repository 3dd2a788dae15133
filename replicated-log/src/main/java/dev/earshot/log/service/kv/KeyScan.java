package dev.earshot.log.service.kv;

import java.io.ByteArrayOutputStream;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** One KEYS or SCAN. A cursor is the number of a bucket, so it is valid at any member and at any later time. */
final class KeyScan {
    /** With this, the effort bounds a reply to 16 MiB. */
    private static final int STEPS_PER_BYTE = 4;
    /** SCAN takes no further bucket after so many steps, whatever its COUNT. */
    private static final int PAGE_STEPS = OperationBudget.STEPS / 16;

    private static final RespReply TOO_MUCH =
            RespReply.error("ERR listing these keys would hold up the log; use SCAN, with a simple pattern");

    private final Keyspace keys;
    private final Glob pattern;
    private final List<List<String>> buckets = new ArrayList<>();
    private long bytes;
    private int found;

    KeyScan(Keyspace keys, String pattern) {
        this.keys = keys;
        this.pattern = new Glob(pattern, keys.effort);
    }

    RespReply all() {
        for (int bucket = 0; bucket < Keyspace.BUCKETS && !keys.effort.isExhausted(); bucket++) {
            visit(bucket);
        }
        return keys.effort.isExhausted() ? TOO_MUCH : matches();
    }

    RespReply page(long cursor, long count) {
        int bucket = cursor < 0 || cursor > Keyspace.BUCKETS ? Keyspace.BUCKETS : (int) cursor;
        long enough = keys.effort.spent() + PAGE_STEPS;
        for (long left = count; bucket < Keyspace.BUCKETS; bucket++) {
            int size = keys.namesIn(bucket).size();
            if (size > 0 && (left <= 0 || keys.effort.spent() > enough)) {
                break;
            }
            visit(bucket);
            left -= size;
        }
        return keys.effort.isExhausted()
                ? TOO_MUCH
                : RespReply.array(List.of(RespReply.bulk(Integer.toString(bucket % Keyspace.BUCKETS)), matches()));
    }

    private void visit(int bucket) {
        List<String> matching = new ArrayList<>();
        keys.effort.spend(4);
        for (String key : keys.namesIn(bucket)) {
            keys.effort.spend(OperationBudget.KEY);
            if (pattern.matches(key)) {
                keys.effort.spend((long) STEPS_PER_BYTE * key.length());
                matching.add(key);
            }
        }
        if (!matching.isEmpty() && !keys.effort.isExhausted()) {
            // the order of a hash table depends on its history, which differs after a restore
            Collections.sort(matching);
            buckets.add(matching);
            matching.forEach(key -> bytes += RespReply.bulk(key).size());
            found += matching.size();
        }
    }

    /** A bucket is encoded when it is sent, so a reply that proves too large is never built. */
    private RespReply matches() {
        byte[] header = RespReply.line("*" + found).parts().get(0);
        return new RespReply(new Parts(header, buckets), header.length + bytes);
    }

    private static final class Parts extends AbstractList<byte[]> {
        private final byte[] header;
        private final List<List<String>> buckets;

        Parts(byte[] header, List<List<String>> buckets) {
            this.header = header;
            this.buckets = buckets;
        }

        @Override
        public int size() {
            return 1 + buckets.size();
        }

        @Override
        public byte[] get(int index) {
            if (index == 0) {
                return header;
            }
            ByteArrayOutputStream encoded = new ByteArrayOutputStream();
            buckets.get(index - 1).forEach(key -> RespReply.bulk(key).parts().forEach(encoded::writeBytes));
            return encoded.toByteArray();
        }
    }
}
