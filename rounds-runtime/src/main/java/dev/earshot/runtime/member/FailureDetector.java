package dev.earshot.runtime.member;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whom one process suspects, and when it gives signs of life. Deployed members, simulations and groups in one JVM
 * all use it, and only carry its heartbeats. Times are nanoseconds on the clock of the process.
 *
 * <p>A peer is <em>silent</em> if nothing has come from it for longer than the patience. Each process reports its silent
 * peers to the others. A silent peer is <em>suspected</em> unless a peer that is not silent still hears it; otherwise
 * this process would leave phases that the others complete. A process that is cut off suspects all its silent peers, so
 * that its instances notice when it is back.
 *
 * <p>At each beat, a peer that has been sent nothing since the previous beat gets a heartbeat. Every fourth beat
 * repeats the report to all.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class FailureDetector {
    /** The time between two beats. */
    public static final long PERIOD = 250_000_000;

    private static final int BEATS_PER_REPORT = 4;

    /** Further changes wait for the next beat. A report can end a silence, and so cause further reports. */
    private static final int MOST_CHANGES_PER_BEAT = 8;

    private final int self;
    private final long patience;
    private final Predicate<PidSet> isCutOffWithout;
    private final long[] lastHeard;
    /** Whom each peer has last reported as silent. */
    private final PidSet[] reported;
    /** Whether each peer has been sent something since the last beat. */
    private final boolean[] isServed;

    /** No peer that is not silent was last heard before this time. */
    private long earliestHeard;

    private PidSet silent = PidSet.empty();
    private boolean isCutOff;
    private PidSet suspected = PidSet.empty();
    private PidSet report = PidSet.empty();
    private int changesSinceBeat;
    private long beats;
    private long nextBeat;

    /**
     * The detector of one process in a group of n. Silence counts from now, and the first beat is due.
     *
     * @param patience after how many nanoseconds without a sign of life a peer is silent
     * @param isCutOffWithout whether the process is cut off if these others are missing
     */
    public FailureDetector(int n, int self, long patience, Predicate<PidSet> isCutOffWithout, long now) {
        this.self = self;
        this.patience = patience;
        this.isCutOffWithout = isCutOffWithout;
        this.lastHeard = new long[n];
        this.reported = new PidSet[n];
        this.isServed = new boolean[n];
        this.nextBeat = now;
        Arrays.fill(reported, PidSet.empty());
        countSilenceFrom(now);
    }

    /** For a process that begins to listen some time after this was made. */
    public void countSilenceFrom(long now) {
        Arrays.fill(lastHeard, now);
        earliestHeard = now;
    }

    /** A message or a heartbeat has come from the peer. */
    public void heard(int peer, long now) {
        lastHeard[peer] = now;
        if (silent.contains(peer)) {
            setSilent(silent.without(Pid.of(peer)));
        }
    }

    /** The {@link #report} of a peer has come. */
    public void reported(int peer, PidSet itsSilent) {
        if (!itsSilent.equals(reported[peer])) {
            reported[peer] = itsSilent;
            judge();
        }
    }

    /** Notices new silences. Call this after passing on all that has arrived. */
    public void update(long now) {
        if (now - earliestHeard <= patience) {
            return;
        }
        PidSet found = silent;
        earliestHeard = now;
        for (int q = 0; q < lastHeard.length; q++) {
            if (q == self || silent.contains(q)) {
                continue;
            }
            if (now - lastHeard[q] > patience) {
                found = found.with(Pid.of(q));
            } else {
                earliestHeard = Math.min(earliestHeard, lastHeard[q]);
            }
        }
        if (!found.equals(silent)) {
            setSilent(found);
        }
    }

    private void setSilent(PidSet peers) {
        silent = peers;
        isCutOff = !peers.isEmpty() && isCutOffWithout.test(peers);
        if (changesSinceBeat < MOST_CHANGES_PER_BEAT) {
            changesSinceBeat++;
            report = peers;
        }
        judge();
    }

    private void judge() {
        suspected = silent;
        for (int q = 0; q < reported.length && !isCutOff && !suspected.isEmpty(); q++) {
            if (q != self && !silent.contains(q)) {
                suspected = suspected.and(reported[q]);
            }
        }
    }

    /** The processes that rounds need not wait for. */
    public PidSet suspected() {
        return suspected;
    }

    /** Whether some peer is silent, suspected or not. */
    public boolean hasSilentPeer() {
        return !silent.isEmpty();
    }

    /** When the peer was last heard; the start, if it never was. */
    public long lastHeard(int peer) {
        return lastHeard[peer];
    }

    /** Whether the peer has reported that it does not hear this process. */
    public boolean isSilentAt(int peer) {
        return reported[peer].contains(self);
    }

    /** What the peers are to be told: whom this process finds silent. The host sends it whenever it changes. */
    public PidSet report() {
        return report;
    }

    /** Something was sent to the peer, which stands in for its next heartbeat. */
    public void sent(int peer) {
        isServed[peer] = true;
    }

    /** When the next beat is due. */
    public long nextBeat() {
        return nextBeat;
    }

    /** Whether the next beat sends the report to all peers, changed or not. */
    public boolean repeatsReport() {
        return beats % BEATS_PER_REPORT == 0;
    }

    /** Whether the next beat must send the process a heartbeat. */
    public boolean owesHeartbeat(int process) {
        return process != self && !isServed[process];
    }

    /** The host has sent what the beat asked for. */
    public void endBeat(long now) {
        beats++;
        nextBeat = now + PERIOD;
        Arrays.fill(isServed, false);
        changesSinceBeat = 0;
        report = silent;
    }

    /** The number of beats that have ended. */
    public long beats() {
        return beats;
    }
}
