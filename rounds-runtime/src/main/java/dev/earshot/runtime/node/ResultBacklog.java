package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.specs.api.Internal;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The retained results that a new reader has yet to get. Those on the disk come page by page, as fast as the reader
 * takes them. New results do not wait for them.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ResultBacklog {
    /** While there is a backlog, the member looks after the reader at least this often, in nanoseconds. */
    public static final long POLL_NANOS = 5_000_000;

    /** The reader's queue is filled up to this length, and one turn reads no more results from the disk. */
    private static final int QUEUED = 2048;

    private final NodeMachine<?> machine;

    /** The instances that need no further look, for each group that has a backlog. */
    private final NavigableMap<Integer, InstanceSet> passed = new TreeMap<>();

    /** The backlog of all groups, without these instances. */
    public ResultBacklog(NodeMachine<?> machine, InstanceSet except) {
        this.machine = machine;
        machine.groups().forEach(group -> passed.put(group, except.without(InstanceSet.exact())));
    }

    /**
     * Gives the reader its next results. Call this between turns.
     *
     * @param queued how many results the reader has not yet taken
     */
    public void deliver(IntSupplier queued, Consumer<Decision<Object>> reader) {
        for (int read = 0; !isEmpty(); ) {
            Map.Entry<Integer, InstanceSet> first = passed.firstEntry();
            InstanceSet wanted = first.getValue().complement();
            boolean isOnDisk = machine.hasArchived(first.getKey(), wanted);
            if (isOnDisk && Math.max(read, queued.getAsInt()) >= QUEUED) {
                return;
            }
            var page = machine.results(first.getKey(), wanted, isOnDisk ? QUEUED / 8 : Integer.MAX_VALUE);
            page.forEach(reader);
            read += page.size();
            if (isOnDisk && !page.isEmpty()) {
                first.getValue().add(1, page.get(page.size() - 1).instance());
            } else {
                passed.remove(first.getKey());
            }
        }
    }

    /** The reader has got this result as a new one. */
    public void skip(int group, long instance) {
        InstanceSet ofGroup = passed.get(group);
        if (ofGroup != null) {
            ofGroup.add(instance, instance);
        }
    }

    /** Whether the reader has got all. */
    public boolean isEmpty() {
        return passed.isEmpty();
    }
}
