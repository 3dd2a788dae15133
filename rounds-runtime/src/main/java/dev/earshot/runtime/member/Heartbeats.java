package dev.earshot.runtime.member;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Carries the heartbeats of one process's {@link FailureDetector} over links with simulated faults. A {@linkplain
 * MemberMachine#suspectBy machine} drives it, so it stands still while the process pauses or syncs.
 *
 * <p>Heartbeats are lost, repeated and delayed by the same models as messages, with random numbers of their own. They
 * take neither bandwidth nor computing time from messages, and are not counted.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Heartbeats {
    /**
     * A sign of life that the network has not lost.
     *
     * @param report whom the sender finds silent; null if it does not say
     * @param delay how many nanoseconds it takes
     */
    public record Heartbeat(int from, @Nullable PidSet report, long delay) {}

    /** Takes heartbeats to the {@link #receive} of another process, at once. */
    @FunctionalInterface
    public interface Carrier {
        /** Sends one. */
        void send(int to, Heartbeat heartbeat);
    }

    private record Arrival(long at, long order, Heartbeat heartbeat) {}

    private static final Comparator<Arrival> BY_TIME =
            Comparator.comparingLong(Arrival::at).thenComparingLong(Arrival::order);

    private final int n;
    private final int self;
    private final long patience;
    private final Predicate<PidSet> isCutOffWithout;
    private final Faults.Sender messageLinks;
    private final double clockRate;
    private final Carrier carrier;
    private final PriorityQueue<Arrival> arrivals = new PriorityQueue<>(BY_TIME);

    /** Made for the first heartbeat, since many runs end before it. */
    private Faults.@Nullable Sender links;
    /** Null before the beginning, and from a crash until the first tick after the restart. */
    private @Nullable FailureDetector detector;

    private PidSet sentReport = PidSet.empty();
    private long received;
    /** The times in {@link #arrivals} and {@link #beatAt} lag behind those of the driver by this much. */
    private long skipped;

    private long beatAt;

    /**
     * Those of one process.
     *
     * @param links the faults of the process's messages
     * @param patience after how many nanoseconds without a sign of life a peer is silent
     */
    public Heartbeats(ProcessContext<?> context, Faults.Sender links, long patience, Carrier carrier) {
        this.n = context.n();
        this.self = context.self().index();
        this.patience = patience;
        this.isCutOffWithout = context::isCutOff;
        this.messageLinks = links;
        this.clockRate = links.rate();
        this.carrier = carrier;
    }

    /** The group begins now. All have just met, so the first beat follows after a period. */
    void begin(long now) {
        endBeat(start(now), now);
    }

    private FailureDetector start(long now) {
        FailureDetector started = new FailureDetector(n, self, patience, isCutOffWithout, clock(now));
        detector = started;
        sentReport = started.report();
        beatAt = now - skipped;
        return started;
    }

    private long clock(long now) {
        return clockRate == 1 ? now - skipped : (long) ((now - skipped) * clockRate);
    }

    /** Takes a heartbeat that was sent now. The driver must then ask the machine for its next tick. */
    public void receive(Heartbeat heartbeat, long now) {
        if (detector != null) {
            arrivals.add(new Arrival(now - skipped + heartbeat.delay(), received++, heartbeat));
        }
    }

    /** Postpones all beats, arrivals and silences by this time. A driver does so for all processes at once. */
    public void skip(long nanos) {
        skipped += nanos;
    }

    /** A message has come. */
    void heard(int from, long now) {
        if (detector != null) {
            detector.heard(from, clock(now));
        }
    }

    /** A message was sent. */
    void sent(int to) {
        if (detector != null) {
            detector.sent(to);
        }
    }

    PidSet suspected() {
        return detector == null ? PidSet.empty() : detector.suspected();
    }

    /** The time of the next {@link #tick} of a process that is up; it may be long past. */
    long nextTick() {
        if (detector == null || !detector.report().equals(sentReport)) {
            return Long.MIN_VALUE;
        }
        Arrival first = arrivals.peek();
        return skipped + (first == null ? beatAt : Math.min(beatAt, first.at()));
    }

    /** Reads what has arrived, notices new silences, and sends what is due. */
    void tick(long now) {
        FailureDetector running = detector == null ? start(now) : detector;
        while (!arrivals.isEmpty() && arrivals.element().at() <= now - skipped) {
            Heartbeat arrived = arrivals.remove().heartbeat();
            PidSet report = arrived.report();
            if (report != null) {
                running.reported(arrived.from(), report);
            }
            running.heard(arrived.from(), clock(now));
        }
        running.update(clock(now));
        boolean isBeat = beatAt <= now - skipped;
        boolean reports = !running.report().equals(sentReport) || (isBeat && running.repeatsReport());
        sentReport = running.report();
        for (int to = 0; to < n && (reports || isBeat); to++) {
            if (reports ? to != self : running.owesHeartbeat(to)) {
                send(to, reports ? sentReport : null, running.beats(), now);
                running.sent(to);
            }
        }
        if (isBeat) {
            endBeat(running, now);
        }
    }

    private void endBeat(FailureDetector running, long now) {
        running.endBeat(clock(now));
        beatAt = now - skipped + Math.max(1, (long) ((running.nextBeat() - clock(now)) / clockRate));
    }

    private void send(int to, @Nullable PidSet report, long beat, long now) {
        if (links == null) {
            links = messageLinks.forHeartbeats();
        }
        links.align(to, 0, 0, (int) beat);
        for (int copies = links.repeats() ? 2 : 1; copies > 0; copies--) {
            long delay = links.fate(to, -1, now);
            if (delay != Faults.Sender.LOST) {
                carrier.send(to, new Heartbeat(self, report, delay));
            }
        }
    }

    /** The process forgets everything. */
    void crash() {
        detector = null;
        arrivals.clear();
    }
}
