package dev.earshot.runtime.policy;

import dev.earshot.specs.Pid;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Sends the wish to leave a round to one leader, and to the next one after each further timeout, after O. Naor, M.
 * Baudet, D. Malkhi, A. Spiegelman, "Cogsworth: Byzantine view synchronization", 2021, with the thresholds for crashes.
 * The signal r wishes for round r, and -r grants it.
 */
@NullMarked
final class RelayedPacer implements Synchroniser.Pacer {
    private final Synchroniser.Progress progress;
    private final long[] wishes;
    private long granted;
    private int attempts;

    RelayedPacer(Synchroniser.Progress progress) {
        this.progress = progress;
        this.wishes = new long[progress.n()];
    }

    @Override
    public void opened() {
        attempts = 0;
    }

    @Override
    public void timedOut() {
        // the leader of the next phase, since that of this one may be the cause
        Pid leader = Pid.of((progress.phase() + ++attempts) % progress.n());
        wished(progress.self(), progress.round() + 1L);
        if (!leader.equals(progress.self())) {
            progress.signal(leader, progress.round() + 1L);
        }
    }

    @Override
    public void signalled(Pid from, long value) {
        long known = Math.max(granted, progress.round());
        if (value < 0) {
            granted = Math.max(granted, -value);
        } else if (value <= known) {
            progress.signal(from, -known);
        } else {
            wished(from, value);
        }
    }

    private void wished(Pid from, long round) {
        wishes[from.index()] = Math.max(wishes[from.index()], round);
        long ofMajority = Arrays.stream(wishes).sorted().toArray()[(wishes.length - 1) / 2];
        if (ofMajority > granted) {
            granted = ofMajority;
            progress.signalAll(-granted);
        }
    }

    @Override
    public boolean closes() {
        return progress.hasEnough() || granted > progress.round();
    }
}
