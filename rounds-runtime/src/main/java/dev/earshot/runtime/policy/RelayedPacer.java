package dev.earshot.runtime.policy;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Sends the wish to leave a round to one leader, and to the next one after each further timeout, after O. Naor, M.
 * Baudet, D. Malkhi, A. Spiegelman, "Cogsworth: Byzantine view synchronization", 2021, with the thresholds for crashes.
 * The signal r wishes for round r, and -r grants it. A majority's wish is granted at once. From the second timeout of a
 * round on, so is that of fewer processes, if they are enough for the algorithm.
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
        if (attempts > 1 && progress.areEnough(leaving())) {
            grant(progress.round() + 1L);
        }
    }

    private PidSet leaving() {
        return PidSet.of(PidSet.all(wishes.length).stream()
                .filter(p -> wishes[p.index()] > progress.round())
                .toArray(Pid[]::new));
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
        grant(Arrays.stream(wishes).sorted().toArray()[(wishes.length - 1) / 2]);
    }

    private void grant(long round) {
        if (round > granted) {
            granted = round;
            progress.signalAll(-granted);
        }
    }

    @Override
    public boolean closes() {
        return progress.hasEnough() || granted > progress.round();
    }
}
