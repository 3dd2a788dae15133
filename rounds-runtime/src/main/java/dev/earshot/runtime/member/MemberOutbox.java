package dev.earshot.runtime.member;

import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.recovery.Recovery;
import java.util.Arrays;

/** Gathers outgoing messages by destination. */
final class MemberOutbox {
    private final int n;
    private final MemberInterceptor<?> environment;
    private final Transport transport;

    private final Batch[] outgoing;
    private final int[] capacities;
    /** A stack of received batches, for reuse. */
    private final Batch[] spare;

    private int spares;
    private int gathered;
    private long posted;
    /** Learns of each message; null if the process sends no heartbeats. */
    Heartbeats heartbeats;

    MemberOutbox(int n, MemberInterceptor<?> environment, Transport transport) {
        this.n = n;
        this.environment = environment;
        this.transport = transport;

        this.outgoing = new Batch[n];
        this.capacities = new int[n];
        this.spare = new Batch[2 * n];
        Arrays.fill(capacities, 4);
    }

    /** How many messages are to be sent. */
    int gathered() {
        return gathered;
    }

    /** How many were posted so far. */
    long posted() {
        return posted;
    }

    void post(int to, byte kind, long number, int round, Object payload, long now) {
        if (environment.post(this, to, kind, number, round, payload, now)) {
            posted++;
            if (heartbeats != null) {
                heartbeats.sent(to);
            }
        }
    }

    /** The batch for this process, to which the caller adds one message. */
    Batch to(int to) {
        gathered++;
        Batch batch = outgoing[to];
        if (batch == null) {
            batch = spares > 0 ? spare[--spares] : new Batch(capacities[to]);
            outgoing[to] = batch;
        }
        return batch;
    }

    /** Gives all to the transport, at this time on the clock of the process. The sidelining may be null. */
    void flush(long clock, Recovery<?> recovery, MemberSidelining sidelining) {
        gathered = 0;
        for (int q = 0; q < n; q++) {
            Batch batch = outgoing[q];
            if (batch != null) {
                outgoing[q] = null;
                capacities[q] = Math.max(4, batch.size);
                PaceReport report = sidelining == null
                        ? recovery.reportFor(q, clock)
                        : sidelining.reportFor(q, batch, recovery, clock);
                if (report != null) {
                    batch.report = report;
                }
                transport.deliver(q, batch);
            }
        }
    }

    /** Takes a received batch for reuse. Nobody else may touch it afterwards. */
    void reuse(Batch batch) {
        if (spares < spare.length) {
            batch.cut(0);
            batch.report = null;
            spare[spares++] = batch;
        }
    }

    void clear() {
        Arrays.fill(outgoing, null);
        gathered = 0;
    }
}
