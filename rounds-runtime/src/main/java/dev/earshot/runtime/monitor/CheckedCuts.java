package dev.earshot.runtime.monitor;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * What the monitor has checked in one study: a {@link CutGraph} for each algorithm and n. It does not depend on timeouts
 * or on the network, so all settings share it. When it is full it forgets everything; the frequent steps are soon back.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class CheckedCuts {
    /** About how many bytes it takes at most: a sixteenth of the heap, up to 128 MB. */
    public static final long MOST_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 16, 128_000_000);

    /** Two objects of one class of algorithms may have other claims, so the object counts. */
    private record Group(Protocol<?> protocol, int n) {}

    private final long mostBytes;
    private final Map<Group, CutGraph> graphs = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /** Of nothing yet. */
    public CheckedCuts() {
        this(MOST_BYTES);
    }

    CheckedCuts(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** The graph in which to follow the next instance. Do not keep it, since it may be forgotten. */
    CutGraph graph(Protocol<?> protocol, int n) {
        if (bytes.get() > mostBytes) {
            bytes.set(0);
            graphs.clear();
        }
        return graphs.computeIfAbsent(new Group(protocol, n), any -> new CutGraph(protocol, n, bytes));
    }
}
