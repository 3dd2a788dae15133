package dev.earshot.runtime.akka;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The failure detector of a group in one JVM, whose members send no heartbeats. It suspects the processes that have
 * been down for a while.
 */
@NullMarked
final class CrashDetector {
    private final Consumer<PidSet> members;
    private final long[] restarts;
    private PidSet suspected = PidSet.empty();

    /** Tells the members of each change, in order. */
    CrashDetector(int n, Consumer<PidSet> members) {
        this.members = members;
        this.restarts = new long[n];
    }

    /** The process crashes. Returns what to run after the while; that does nothing if it has restarted by then. */
    synchronized Runnable crashed(Pid p) {
        long before = restarts[p.index()];
        return () -> suspect(p, before);
    }

    private synchronized void suspect(Pid p, long before) {
        if (restarts[p.index()] == before) {
            suspected = suspected.with(p);
            members.accept(suspected);
        }
    }

    /** The process has been told to restart. It learns who else is suspected. */
    synchronized void restarted(Pid p) {
        restarts[p.index()]++;
        if (!suspected.isEmpty()) {
            suspected = suspected.without(p);
            members.accept(suspected);
        }
    }
}
