package dev.earshot.runtime.instances;

import org.jspecify.annotations.NullMarked;

/**
 * The places that a full member keeps for the shared inputs of each peer. Otherwise its own clients could take every
 * place that comes free. Half of a quota is for instances that were overtaken, so that new ones do not keep them out.
 */
@NullMarked
final class PeerQuotas {
    private final int quota;
    private final int[] undecided;
    private final long[] highest;

    PeerQuotas(int n, int places) {
        this.quota = Math.max(1, places / Math.max(1, n - 1));
        this.undecided = new int[n];
        this.highest = new long[n];
    }

    boolean admits(int origin, long instance) {
        return (instance < highest[origin] ? 1 : 2) * undecided[origin] < quota;
    }

    void opened(int origin, long instance) {
        undecided[origin]++;
        highest[origin] = Math.max(highest[origin], instance);
    }

    void closed(int origin) {
        undecided[origin]--;
    }
}
