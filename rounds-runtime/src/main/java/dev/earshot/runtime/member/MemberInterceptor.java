package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The port through which events reach a {@link MemberMachine} and messages leave it. By default everything passes at
 * once and unchanged, as in a deployment. {@link FaultInjector} is the other implementation.
 */
@NullMarked
interface MemberInterceptor<P extends RoundProcess<?, ?>> {
    /** The time on the clock of the process. */
    default long clock(long now) {
        return now;
    }

    /** How long it takes that clock to advance by so many nanoseconds. */
    default long duration(long nanos) {
        return nanos;
    }

    default void start(MemberMachine<P> member, long number, @Nullable Object input, Instance<P> instance, long now) {
        member.begin(number, input, instance);
    }

    default void receive(MemberMachine<P> member, int from, Batch batch, long now) {
        if (batch.report != null) {
            member.handle(from, batch.report);
        }
        for (int i = 0; i < batch.size; i++) {
            member.handle(from, batch.kinds[i], batch.instances[i], batch.rounds[i], batch.payloads[i]);
        }
    }

    /** The payload of a round's message as the process gets it. */
    default Object arriving(int from, int round, Object sent) {
        return sent;
    }

    default void tick(MemberMachine<P> member, long now) {
        member.expireTimers(now);
        member.endTick(now);
    }

    /** The time of the next tick, given that of the machine's next timer or notice. */
    default long nextTick(long due) {
        return due;
    }

    /** Puts a message into the outbox. Returns whether it counts as sent. */
    default boolean post(
            MemberOutbox outbox, int to, byte kind, long number, int round, @Nullable Object payload, long now) {
        outbox.to(to).add(kind, number, round, payload);
        return true;
    }

    default void flush(MemberMachine<P> member, long now) {
        member.syncAndRelease();
    }

    /** Whether a flush has begun and not ended. */
    default boolean isSyncing() {
        return false;
    }

    default void pause(long nanos, long now) {
        throw new IllegalStateException("a pause is a simulated fault; build the machine with faults");
    }

    /** The number of messages that have not reached the machine yet. */
    default int held() {
        return 0;
    }

    /** Drops the start of this instance, if it is held. */
    default void abandon(MemberMachine<P> member, long number) {}

    /** Drops all that is held. */
    default void crash(MemberMachine<P> member) {}

    /** The number of posted messages that are not in the outbox yet. */
    default int unsent() {
        return 0;
    }
}
