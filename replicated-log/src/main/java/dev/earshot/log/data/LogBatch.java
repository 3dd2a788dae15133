package dev.earshot.log.data;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The value of a slot. Its time, nonce and proposer identify and order it; the content is not compared. */
public final class LogBatch implements Comparable<LogBatch> {
    private final long time;
    private final long nonce;
    private final String proposer;
    private final List<BatchItem> parts;
    private final int weight;

    /**
     * A batch of these parts, which are not changed afterwards.
     *
     * @param time what the proposer takes for the log's time, in milliseconds since 1970
     */
    public LogBatch(long time, long nonce, String proposer, List<BatchItem> parts) {
        this.time = time;
        this.nonce = nonce;
        this.proposer = proposer;
        this.parts = parts;
        int sum = LogLimits.OVERHEAD;
        for (BatchItem part : parts) {
            sum += part.weight();
        }
        this.weight = sum;
    }

    /** What a member proposes for a slot in which it finds nothing accepted. It is the same after a restart. */
    public static LogBatch takeover(String name) {
        return new LogBatch(0, 0, name, List.of(new BatchItem.Takeover(name)));
    }

    public long time() {
        return time;
    }

    public long nonce() {
        return nonce;
    }

    public String proposer() {
        return proposer;
    }

    public List<BatchItem> parts() {
        return parts;
    }

    /** The bytes that it counts for in budgets. */
    public int weight() {
        return weight;
    }

    @Override
    public int compareTo(LogBatch other) {
        if (time != other.time) {
            return Long.compare(time, other.time);
        }
        return nonce != other.nonce ? Long.compare(nonce, other.nonce) : proposer.compareTo(other.proposer);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LogBatch batch && compareTo(batch) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(time ^ nonce) + proposer.hashCode();
    }

    @Override
    public String toString() {
        return proposer + "@" + time + "#" + Long.toHexString(nonce);
    }
}
