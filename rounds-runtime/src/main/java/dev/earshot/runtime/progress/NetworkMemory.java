package dev.earshot.runtime.progress;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;

/**
 * What the timed rounds of a process have learned of the network, for its later instances: how long to wait, whether
 * quick rounds are worth trying, and who is silent. It stays empty until an instance falls back.
 */
public final class NetworkMemory {
    /** A shorter wait is forgotten. */
    private static final long LEAST_NANOS = 1_000_000;

    /** Rounds that need less lower the wait by this part, at most once in each wait. */
    private static final int DECAY = 16;

    /** An instance that falls back after this many phases was not held up by timeouts: its rounds closed too early. */
    private static final int MANY_PHASES = 10;

    /** Then this many instances fall back early, before one tries ten timeouts of quick rounds again. */
    private static final int HURRIED = 32;

    private long measured;
    private long wait;
    private long decayedAt;
    private int hurried;
    private PidSet silent = PidSet.empty();
    private boolean hasSilent;

    /** How long a quick round waits at least, before it times out or catches up; 0 if nothing is known. */
    public long leastWait() {
        return wait;
    }

    /** Two timed rounds in a row have taken this long to hear everybody who is not silent. */
    void roundTrip(long nanos) {
        measured = 2 * nanos;
        setWait(measured);
    }

    /** A quick round has heard enough after this time. */
    public void sufficed(long nanos, long now) {
        long kept = wait;
        if (now - decayedAt >= wait) {
            decayedAt = now;
            kept -= wait / DECAY;
        }
        setWait(Math.max(kept, Math.min(measured, 2 * nanos)));
    }

    /**
     * A quick round has waited, and not heard enough.
     *
     * @param isLoss whether others were ahead, so that a message was probably lost; the measure may have come from that too
     */
    public void waitedInVain(boolean isLoss) {
        setWait(wait / 2);
        measured = isLoss ? wait : measured;
    }

    private void setWait(long nanos) {
        wait = nanos < LEAST_NANOS ? 0 : nanos;
    }

    /** Whether an instance that begins now falls back as early as it may. */
    public boolean isHurried() {
        return hurried > 0;
    }

    /** An instance has fallen back in this phase. */
    void fellBack(int phase) {
        hurried = phase >= MANY_PHASES ? HURRIED : Math.max(0, hurried - 1);
    }

    /** Quick rounds have decided an instance. */
    public void decidedQuickly() {
        hurried = 0;
    }

    /** The processes that a timed round has done without, and that no instance has heard of since. */
    PidSet silent() {
        return silent;
    }

    void missed(int process) {
        silent = silent.with(Pid.of(process));
        hasSilent = true;
    }

    /** A message of any instance came. */
    public void heard(int from) {
        if (hasSilent && silent.contains(from)) {
            silent = silent.without(Pid.of(from));
            hasSilent = !silent.isEmpty();
        }
    }
}
