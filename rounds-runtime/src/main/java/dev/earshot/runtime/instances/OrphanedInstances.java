package dev.earshot.runtime.instances;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The resumed instances of a member that shares inputs. A journal has no input to offer, so an instance that a peer
 * lacks can stay undecided until somebody proposes in it again.
 */
@NullMarked
public final class OrphanedInstances {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final PidSet peers;

    /** The peers that have sent a message in each. */
    private final Map<InstanceId, PidSet> joined = new HashMap<>();

    private PidSet suspected = PidSet.empty();
    private boolean cutOff;

    /** Since when each process has been in reach, together with a quorum. */
    private final long[] reachedSince;

    public OrphanedInstances(PidSet peers, long now) {
        this.peers = peers;
        this.reachedSince = new long[peers.size() + 1];
        Arrays.fill(reachedSince, now);
    }

    public void add(InstanceId name) {
        joined.put(name, PidSet.empty());
    }

    /** The instance has an input or an outcome. */
    public void remove(InstanceId name) {
        if (!joined.isEmpty()) {
            joined.remove(name);
        }
    }

    public void heard(int from, int group, long instance) {
        if (!joined.isEmpty()) {
            joined.computeIfPresent(new InstanceId(group, instance), (name, heard) -> heard.with(Pid.of(from)));
        }
    }

    public void suspect(PidSet silent, boolean isCutOff, long now) {
        (cutOff ? peers : suspected).forEach(it -> reachedSince[it.index()] = now);
        suspected = silent;
        cutOff = isCutOff;
    }

    boolean isCutOff() {
        return cutOff;
    }

    /** Whether some peer has not shown that it has the instance, though it has long been in reach. */
    boolean isHopeless(InstanceId name, long now) {
        PidSet heard = joined.get(name);
        return heard != null
                && !cutOff
                && peers.stream()
                        .anyMatch(it ->
                                !heard.or(suspected).contains(it) && now - reachedSince[it.index()] > PATIENCE_NANOS);
    }
}
