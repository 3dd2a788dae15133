package examples;

import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;

/**
 * Gives up on a round only when a majority has timed out in it, or another process has left it.
 *
 * <p>Signals can be lost, repeated or late. {@code timedOut} is called again at every timeout, which replaces a lost
 * signal. The set counts a repeated signal once, and the round number identifies a late one.
 */
public final class MoveTogether implements Synchroniser {
    @Override
    public Pacer forInstance(Progress progress) {
        return new Pacer() {
            PidSet timedOut = PidSet.empty();

            @Override
            public void opened() {
                timedOut = PidSet.empty();
            }

            @Override
            public void timedOut() {
                timedOut = timedOut.with(progress.self());
                progress.signalAll(progress.round());
            }

            @Override
            public void signalled(Pid from, long round) {
                if (round == progress.round()) {
                    timedOut = timedOut.with(from);
                }
            }

            @Override
            public boolean closes() {
                boolean isBehind = progress.hasTimedOut() && progress.highest() > progress.round();
                return progress.hasEnough() || 2 * timedOut.size() > progress.n() || isBehind;
            }
        };
    }
}
