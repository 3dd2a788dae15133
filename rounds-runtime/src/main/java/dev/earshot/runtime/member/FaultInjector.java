package dev.earshot.runtime.member;

import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.model.MessageMeter;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The simulated faults of one process: lost, repeated, delayed and altered messages, a drifting clock, late starts,
 * pauses, and time for computing and for syncs. It only withholds, delays and alters what passes between the machine
 * and its driver.
 */
@NullMarked
final class FaultInjector<P extends RoundProcess<?, ?>> implements MemberInterceptor<P> {
    private static final long NEVER = Long.MAX_VALUE;

    private record Start<P extends RoundProcess<?, ?>>(
            long at, long number, @Nullable Object input, Instance<P> instance) {}

    /** The payload of the first message of a batch with a report, which waits as long as that message. */
    private record Reported(PaceReport report, @Nullable Object payload) {}

    private record Post(
            MemberOutbox outbox,
            int to,
            byte kind,
            long number,
            int round,
            @Nullable Object payload) {}

    private final Faults.Sender faults;
    private final ProcessContext<P> context;
    private final RoundOrder order;
    private final double rate;
    private final long skew;
    private final long computing;
    private final @Nullable LongSupplier syncNanos;
    private final boolean overseen;
    private final @Nullable MessageMeter meter;
    private final InFlight delayed = new InFlight();
    private final Deque<Start<P>> toStart = new ArrayDeque<>();
    /** Messages that wait for a sync. The network decides their fate when they leave. */
    private final List<Post> unsent = new ArrayList<>();

    /** The process handles nothing before this time. */
    private long busyUntil = Long.MIN_VALUE;
    /** Whether the process is busy with an event. That event takes effect at {@link #busyUntil}. */
    private boolean computes;
    /** When the current sync ends; at most {@link #busyUntil}, unless there is none. */
    private long syncedAt = NEVER;
    /** When the last sync ended. */
    private long released = Long.MIN_VALUE;

    /** See {@link MemberMachine.Builder#syncTime} and {@link MemberMachine.Builder#overseen}. */
    FaultInjector(Faults.Sender faults, ProcessContext<P> context, @Nullable LongSupplier syncNanos, boolean overseen) {
        this.faults = faults;
        this.order = context.protocol().roundOrder();
        this.context = context;
        this.rate = faults.rate();
        this.skew = faults.skew();
        this.computing = faults.computing();
        this.syncNanos = syncNanos;
        this.overseen = overseen;
        this.meter = ModelContext.of(faults.site()).meter();
    }

    @Override
    public long clock(long now) {
        return rate == 1 ? now : (long) (now * rate);
    }

    @Override
    public long duration(long nanos) {
        return rate == 1 ? nanos : (long) (nanos / rate);
    }

    @Override
    public void start(MemberMachine<P> member, long number, @Nullable Object input, Instance<P> instance, long now) {
        if (now < busyUntil || skew > 0 || isSyncing() || !toStart.isEmpty()) {
            toStart.addLast(new Start<>(now + skew, number, input, instance));
        } else {
            begin(member, number, input, instance);
        }
    }

    private void begin(MemberMachine<P> member, long number, @Nullable Object input, Instance<P> instance) {
        if (overseen && number > Long.MIN_VALUE) {
            member.bar(number - 1);
        }
        member.begin(number, input, instance);
    }

    @Override
    public void receive(MemberMachine<P> member, int from, Batch batch, long now) {
        boolean free = now >= busyUntil && computing == 0 && !isSyncing();
        for (int i = 0; i < batch.size; i++) {
            long delay = batch.delay(i);
            Object payload =
                    i == 0 && batch.report != null ? new Reported(batch.report, batch.payloads[i]) : batch.payloads[i];
            if (!free || delay > 0) {
                delayed.add(now + delay, from, batch.kinds[i], batch.instances[i], batch.rounds[i], payload);
            } else {
                handle(member, from, batch.kinds[i], batch.instances[i], batch.rounds[i], payload);
            }
        }
    }

    private void handle(
            MemberMachine<P> member, int from, byte kind, long number, int round, @Nullable Object payload) {
        if (payload instanceof Reported reported) {
            member.handle(from, reported.report());
            member.handle(from, kind, number, round, reported.payload());
        } else {
            member.handle(from, kind, number, round, payload);
        }
    }

    @Override
    public Object arriving(int from, int round, Object sent) {
        return faults.isFaultless() ? sent : faults.arriving(from, round, sent);
    }

    @Override
    public void tick(MemberMachine<P> member, long now) {
        if (isSyncing() && syncedAt <= now) {
            syncedAt = NEVER;
            released = now;
            release(member, now);
        }
        if (now < busyUntil) {
            return;
        }
        while (!toStart.isEmpty() && toStart.getFirst().at() <= now) {
            Start<P> next = toStart.removeFirst();
            begin(member, next.number(), next.input(), next.instance());
        }
        if (computing > 0) {
            compute(member, now);
        } else {
            while (delayed.next() <= now) {
                handleNext(member);
            }
            member.expireTimers(now);
        }
        member.endTick(now);
    }

    private void handleNext(MemberMachine<P> member) {
        int place = delayed.take();
        handle(
                member,
                delayed.from(place),
                delayed.kind(place),
                delayed.number(place),
                delayed.round(place),
                delayed.payload(place));
    }

    /** Lets the current event take effect, and begins the earliest waiting message or timer. */
    private void compute(MemberMachine<P> member, long now) {
        long freeSince = computes ? busyUntil : now;
        if (computes) {
            computes = false;
            long timer = member.dueTimer(now);
            if (delayed.next() <= Math.min(timer, now)) {
                handleNext(member);
            } else if (timer <= now) {
                member.expireTimer(now);
            }
        }
        if (delayed.next() <= now || member.dueTimer(now) <= now) {
            computes = true;
            // in real time ticks come late, which must not lower the rate of a process with a queue
            busyUntil = (delayed.next() <= freeSince ? freeSince : now) + computing;
        }
    }

    @Override
    public long nextTick(long due) {
        if (isSyncing()) {
            return syncedAt;
        }
        long next = Math.min(delayed.next(), due);
        return Math.max(
                busyUntil,
                toStart.isEmpty() ? next : Math.min(next, toStart.getFirst().at()));
    }

    @Override
    public boolean post(
            MemberOutbox outbox, int to, byte kind, long number, int round, @Nullable Object payload, long now) {
        if (overseen && kind == Batch.GONE) {
            return false;
        }
        if (meter != null) {
            meter.count(purpose(kind, payload));
        }
        if (syncNanos == null) {
            send(outbox, to, kind, number, round, payload, now);
        } else {
            unsent.add(new Post(outbox, to, kind, number, round, payload));
        }
        return true;
    }

    private static MessageMeter.Purpose purpose(byte kind, @Nullable Object payload) {
        if (kind >= Batch.DONE) {
            return MessageMeter.Purpose.NOTICE;
        }
        boolean signal =
                kind >= Batch.PRESENT || payload instanceof NullMessage || payload instanceof SynchroniserSignal;
        return signal ? MessageMeter.Purpose.SIGNAL : MessageMeter.Purpose.ALGORITHM;
    }

    private void send(
            MemberOutbox outbox, int to, byte kind, long number, int round, @Nullable Object payload, long now) {
        if (faults.isFaultless()) {
            outbox.to(to).add(kind, number, round, payload);
            return;
        }
        int phase = kind < Batch.DONE ? order.phase(round) : -1;
        faults.align(to, kind, number, round);
        int copies = faults.repeats() ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long fate = faults.fate(to, phase, context.firstCoordinator(number), now);
            if (fate != Faults.Sender.LOST) {
                outbox.to(to).addDelayed(kind, number, round, payload, fate);
            }
        }
    }

    @Override
    public int unsent() {
        return unsent.size();
    }

    @Override
    public void flush(MemberMachine<P> member, long now) {
        if (syncNanos == null) {
            member.syncAndRelease();
            return;
        }
        // what came during one sync shares the next, also if it takes time to handle
        if (isSyncing() || (computes && delayed.next() <= released)) {
            return;
        }
        long nanos = member.hasUnsynced() ? syncNanos.getAsLong() : 0;
        if (nanos > 0) {
            syncedAt = now + nanos;
            busyUntil = Math.max(busyUntil, now) + nanos;
        } else {
            release(member, now);
        }
    }

    private void release(MemberMachine<P> member, long now) {
        for (int i = 0; i < unsent.size(); i++) {
            Post post = unsent.get(i);
            send(post.outbox(), post.to(), post.kind(), post.number(), post.round(), post.payload(), now);
        }
        unsent.clear();
        member.syncAndRelease();
    }

    @Override
    public boolean isSyncing() {
        return syncedAt != NEVER;
    }

    @Override
    public void pause(long nanos, long now) {
        busyUntil = Math.max(busyUntil, now) + nanos;
        if (isSyncing()) {
            syncedAt += nanos;
        }
    }

    @Override
    public int held() {
        return delayed.size();
    }

    @Override
    public void abandon(MemberMachine<P> member, long number) {
        toStart.removeIf(start -> {
            if (start.number() == number) {
                member.neverStarted(start.instance(), End.STOPPED);
            }
            return start.number() == number;
        });
    }

    @Override
    public void crash(MemberMachine<P> member) {
        delayed.clear();
        unsent.clear();
        toStart.forEach(start -> member.neverStarted(start.instance(), End.DOWN));
        toStart.clear();
        busyUntil = Long.MIN_VALUE;
        computes = false;
        syncedAt = NEVER;
    }
}
