package dev.earshot.runtime.typed;

import akka.actor.Cancellable;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Asks one start of a member for a turn. A message that a bounded mailbox drops is made up for within a second.
 */
final class MemberWaker<I, O> {
    record Wake<I, O>(MemberWaker<I, O> sender) implements Command<I, O>, DeadLetterSuppression {}

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ActorContext<Command<I, O>> context;
    private final ActorRef<Command<I, O>> member;
    private final AtomicBoolean sent = new AtomicBoolean();
    private final Cancellable retries;
    private volatile long due = Long.MAX_VALUE;
    private @Nullable Cancellable timer;

    MemberWaker(ActorContext<Command<I, O>> context) {
        this.context = context;
        this.member = context.getSelf();
        this.retries = context.getSystem()
                .scheduler()
                .scheduleWithFixedDelay(RETRY, RETRY, this::retry, context.getExecutionContext());
    }

    private void retry() {
        if (sent.get()) {
            member.tell(new Wake<>(this));
        }
    }

    /** Asks for a turn after the commands that wait now. Any thread may call this. */
    void wake() {
        if (!sent.getAndSet(true)) {
            member.tell(new Wake<>(this));
        }
    }

    /** Asks for a turn after what else waits for the dispatcher, so that the turn takes a burst of proposals whole. */
    void wakeAfterOthers() {
        if (!sent.getAndSet(true)) {
            context.getExecutionContext().execute(() -> member.tell(new Wake<>(this)));
        }
    }

    /** Whether this waker has sent the command. One of an earlier start may come from the supervisor's stash. */
    boolean isOwn(Command<I, O> command) {
        return command instanceof Wake<I, O> wake && wake.sender().equals(this);
    }

    void woken() {
        sent.set(false);
    }

    /** Asks for a turn at this time of {@link System#nanoTime}, unless an earlier one is scheduled. */
    void wakeAt(long time) {
        if (time < due) {
            cancelTimer();
            due = time;
            Duration delay = Duration.ofNanos(Math.max(0, time - System.nanoTime()));
            timer = context.getSystem().scheduler().scheduleOnce(delay, this::expired, context.getExecutionContext());
        }
    }

    private void expired() {
        due = Long.MAX_VALUE;
        wake();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    void close() {
        retries.cancel();
        cancelTimer();
    }
}
