package dev.earshot.runtime.akka;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.util.concurrent.Future;

/**
 * The actor of a member: it applies commands to the member and supplies the time. It decides nothing. A failure of
 * Earshot's own code is a crash of the process: it comes back without its state.
 *
 * <p>In an overloaded group timers expire while the awaited messages lie in mailboxes. Acting on all of them would spoil
 * every round and add to the load. So a tick handles a few, and the next tick waits until every member has worked off
 * its mail. Timeouts thus stretch with the load.
 */
final class MemberActor<P extends RoundProcess<?, ?>> extends ExtensibleBehavior<MemberCommand<P>> {
    /** Messages of another process, and how many there are. */
    record Mail<P extends RoundProcess<?, ?>>(int from, Batch batch, int size) implements MemberCommand<P> {
        @Override
        public void at(MemberMachine<P> member, long now) {
            member.receive(from, batch, now);
        }
    }

    /** A timer tick; only the one requested last is acted on. */
    record Tick<P extends RoundProcess<?, ?>>(long asked) implements MemberCommand<P> {
        @Override
        public void at(MemberMachine<P> member, long now) {
            member.tick(now);
        }
    }

    /** Every member has worked off the mail that it had when this one left expired timers for later. */
    record CaughtUp<P extends RoundProcess<?, ?>>() implements MemberCommand<P> {
        @Override
        public void at(MemberMachine<P> member, long now) {
            member.tick(now);
        }
    }

    /** Ends the actor, where the system is not the group's to terminate. */
    record Stop<P extends RoundProcess<?, ?>>() implements MemberCommand<P> {
        @Override
        public void at(MemberMachine<P> member, long now) {}
    }

    /** The most expired timers that one tick is to handle. */
    static final int TIMERS = 64;

    /** At this size the output is flushed even if more mail is waiting. */
    private static final int ENOUGH = 256;

    /** The minimum time between two timer checks, in nanoseconds; most round timers are reset meanwhile. */
    private static final long GRAIN = 500_000;

    private final MemberMachine<P> member;
    private final Mailboxes<P> mailboxes;
    private final Alarm alarm;
    private final ActorRef<MemberCommand<P>> actor;
    private final int self;
    private long tickComing = Long.MAX_VALUE;
    private Future<?> alarmSet;
    private long lastTick = System.nanoTime() - GRAIN;
    /** Whether the next tick is a {@link CaughtUp}. */
    private boolean yields;

    private MemberActor(
            ActorRef<MemberCommand<P>> actor, MemberMachine<P> member, Mailboxes<P> mailboxes, Alarm alarm, int self) {
        mailboxes.runsOn(Thread.currentThread());
        this.actor = actor;
        this.member = member;
        this.mailboxes = mailboxes;
        this.alarm = alarm;
        this.self = self;
    }

    static <P extends RoundProcess<?, ?>> Behavior<MemberCommand<P>> create(
            MemberMachine<P> member, Mailboxes<P> mailboxes, Alarm alarm, int self) {
        return Behaviors.setup(context -> new MemberActor<>(context.getSelf(), member, mailboxes, alarm, self));
    }

    @Override
    public Behavior<MemberCommand<P>> receive(TypedActorContext<MemberCommand<P>> context, MemberCommand<P> command) {
        try {
            if (command instanceof Mail<P> mail) {
                onMail(mail);
            } else if (command instanceof Tick<P> tick) {
                if (isAwaited(tick)) {
                    onTick(tick);
                }
            } else if (command instanceof CaughtUp<P>) {
                yields = false;
                onTick(command);
            } else if (command instanceof Stop<P>) {
                return Behaviors.stopped();
            } else {
                command.at(member, System.nanoTime());
            }
            settle();
        } catch (Throwable thrown) {
            // includes errors that Akka treats as fatal to the whole system, such as a stack overflow
            context.asJava().getLog().error("p" + self + " crashes and comes back without its state", thrown);
            comeBack();
        }
        return Behaviors.same();
    }

    private void onMail(Mail<P> mail) {
        try {
            mail.at(member, System.nanoTime());
            mailboxes.holds(self, member.held());
        } finally {
            mailboxes.opened(self, mail.size());
        }
    }

    /** Whether no other time was asked for meanwhile. */
    private boolean isAwaited(Tick<P> tick) {
        if (tick.asked() != tickComing) {
            return false;
        }
        tickComing = Long.MAX_VALUE;
        return true;
    }

    private void onTick(MemberCommand<P> tick) {
        lastTick = System.nanoTime();
        tick.at(member, lastTick);
        if (member.nextTick() <= lastTick) {
            member.flush();
            yields = true;
            mailboxes.afterAllMail(() -> actor.tell(new CaughtUp<>()));
        }
    }

    private void comeBack() {
        member.crash();
        mailboxes.holds(self, 0);
        member.restart(member.lastStarted());
    }

    @Override
    public Behavior<MemberCommand<P>> receiveSignal(TypedActorContext<MemberCommand<P>> context, Signal signal) {
        if (signal instanceof PostStop) {
            member.crash();
        }
        return Behaviors.same();
    }

    /** Flushes the output, unless waiting mail may add to it, and schedules the next tick. */
    private void settle() {
        mailboxes.holds(self, member.held());
        int gathered = member.gathered();
        if (gathered > 0 && (gathered >= ENOUGH || mailboxes.isEmpty(self))) {
            member.flush();
        }
        long next = Math.max(member.nextTick(), lastTick + GRAIN);
        if (next < tickComing && !yields) {
            wake(next);
        }
    }

    private void wake(long at) {
        if (alarmSet != null) {
            alarmSet.cancel(false);
        }
        tickComing = at;
        alarmSet = alarm.at(at, () -> actor.tell(new Tick<>(at)));
    }
}
