package dev.earshot.runtime.policy;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/**
 * Leaves a round without enough messages only when a majority wishes to, after M. Bravo, G. Chockler, A. Gotsman,
 * "Making Byzantine consensus live", DISC 2020, with the thresholds for crashes. A signal is the round that its sender
 * wishes to enter. From the second timeout of a round on, fewer processes suffice if they are enough for the algorithm.
 */
@NullMarked
final class BroadcastPacer implements Synchroniser.Pacer {
    private final Synchroniser.Progress progress;
    private final long[] wishes;
    private int timeouts;

    BroadcastPacer(Synchroniser.Progress progress) {
        this.progress = progress;
        this.wishes = new long[progress.n()];
    }

    @Override
    public void opened() {
        timeouts = 0;
    }

    @Override
    public void timedOut() {
        timeouts++;
        signalled(progress.self(), progress.round() + 1L);
        progress.signalAll(progress.round() + 1L);
    }

    @Override
    public void signalled(Pid from, long round) {
        wishes[from.index()] = Math.max(wishes[from.index()], round);
    }

    @Override
    public boolean closes() {
        PidSet leaving = PidSet.empty();
        for (int q = 0; q < wishes.length; q++) {
            // one that went on with enough messages has sent no wish
            int lead = progress.reached(Pid.of(q)) - progress.round();
            if (wishes[q] > progress.round() || lead > (progress.hasTimedOut() ? 0 : 1)) {
                leaving = leaving.with(Pid.of(q));
            }
        }
        return progress.hasEnough()
                || 2 * leaving.size() > wishes.length
                || (timeouts > 1 && progress.areEnough(leaving));
    }
}
