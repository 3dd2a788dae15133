package dev.earshot.runtime.typed;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/**
 * A member that could not start. It answers the commands that wait for it, and only then fails: Akka drops a
 * supervisor's stash if the start throws, or one of the stashed messages.
 */
final class FailedStart<I, O> {
    /** It fails after this time, so that a supervisor without a back-off does not spin. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final String member;
    private final RuntimeException cause;
    private final MemberWaker<I, O> waker;
    private boolean hasThrown;

    FailedStart(ActorContext<Command<I, O>> context, String member, RuntimeException cause) {
        this.member = member;
        this.cause = cause;
        this.waker = new MemberWaker<>(context);
        waker.wakeAt(System.nanoTime() + PAUSE.toNanos());
    }

    Behavior<Command<I, O>> behavior() {
        return Behaviors.receive((any, command) -> receive(command), (any, signal) -> {
            waker.close();
            return Behaviors.same();
        });
    }

    private Behavior<Command<I, O>> receive(Command<I, O> command) {
        if (waker.isOwn(command)) {
            return fail();
        }
        // a stream asks again by itself, and outlives the restart
        if (!(command instanceof DecisionSubscription)) {
            var cancelled = new CancellationException(member + " cannot start, because of " + cause);
            cancelled.initCause(cause);
            MemberMailbox.fail(command, cancelled);
        }
        return Behaviors.same();
    }

    /** The second call comes only if the supervisor resumes. */
    private Behavior<Command<I, O>> fail() {
        if (hasThrown) {
            return Behaviors.stopped();
        }
        hasThrown = true;
        waker.woken();
        waker.wake();
        throw cause;
    }
}
