package dev.earshot.benchmarks.peers;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A log in memory for SOFAJRaft, which has none. It keeps the entries by reference. */
final class JRaftMemoryLog implements LogStorage {
    private final List<LogEntry> entries = new ArrayList<>();
    private long first = 1;

    @Override
    public boolean init(LogStorageOptions options) {
        return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public synchronized long getFirstLogIndex() {
        return first;
    }

    @Override
    public synchronized long getLastLogIndex() {
        return first + entries.size() - 1;
    }

    @Override
    public synchronized @Nullable LogEntry getEntry(long index) {
        return index < first || index > getLastLogIndex() ? null : entries.get((int) (index - first));
    }

    @Override
    @SuppressWarnings("deprecation")
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public synchronized boolean appendEntry(LogEntry entry) {
        return entries.add(entry);
    }

    @Override
    public synchronized int appendEntries(List<LogEntry> more) {
        entries.addAll(more);
        return more.size();
    }

    @Override
    public synchronized boolean truncatePrefix(long firstKept) {
        entries.subList(0, position(firstKept)).clear();
        first = Math.max(first, firstKept);
        return true;
    }

    @Override
    public synchronized boolean truncateSuffix(long lastKept) {
        entries.subList(position(lastKept + 1), entries.size()).clear();
        return true;
    }

    @Override
    public synchronized boolean reset(long next) {
        entries.clear();
        first = next;
        return true;
    }

    private int position(long index) {
        return (int) Math.max(0, Math.min(entries.size(), index - first));
    }
}
