package dev.earshot.runtime.instances;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The resumed instances of a member that shares inputs. A journal has no input to offer, so an instance that a majority
 * lacks stays undecided until somebody proposes in it again.
 */
@NullMarked
public final class Orphans {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final int n;

    /** The peers that have sent a message in each. */
    private final Map<Name, PidSet> joined = new HashMap<>();

    private boolean cutOff;
    private long connectedSince;

    public Orphans(int n, long now) {
        this.n = n;
        this.connectedSince = now;
    }

    public void add(Name name) {
        joined.put(name, PidSet.empty());
    }

    /** The instance has an input or an outcome. */
    public void remove(Name name) {
        if (!joined.isEmpty()) {
            joined.remove(name);
        }
    }

    public void heard(int from, int group, long instance) {
        if (!joined.isEmpty()) {
            joined.computeIfPresent(new Name(group, instance), (name, peers) -> peers.with(Pid.of(from)));
        }
    }

    public void suspect(PidSet silent, long now) {
        connectedSince = cutOff ? now : connectedSince;
        cutOff = 2 * silent.size() >= n;
    }

    /** Whether no majority has shown that it has the instance, though one has long been in reach. */
    boolean isHopeless(Name name, long now) {
        PidSet peers = joined.get(name);
        return peers != null && 2 * (peers.size() + 1) <= n && !cutOff && now - connectedSince > PATIENCE_NANOS;
    }
}
