package dev.earshot.runtime.typed;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import com.typesafe.config.Config;
import dev.earshot.specs.api.Internal;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * A bounded mailbox that answers the commands for which it has no room, where Akka's would drop them.
 *
 * @hidden
 */
@Internal
public abstract class RejectingMailbox implements MailboxType {
    private final int capacity;

    /** Reads {@code capacity} from the mailbox's section. */
    protected RejectingMailbox(Config config) {
        this.capacity = MemberSetup.count(config, "capacity");
    }

    /** Answers a command with the error, on the sender's thread. Returns false for a message that must be queued. */
    protected abstract boolean reject(Object message, RuntimeException error);

    @Override
    public final MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    private final class Messages implements MessageQueue {
        private final Queue<Envelope> queue = new ConcurrentLinkedQueue<>();
        private final AtomicInteger size = new AtomicInteger();

        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            // concurrent senders can each exceed the capacity by one
            if (size.get() < capacity
                    || !reject(
                            envelope.message(),
                            new RejectedExecutionException(capacity + " commands wait for " + receiver.path()
                                    + "; wait for some answers, or raise mailbox.capacity"))) {
                size.incrementAndGet();
                queue.add(envelope);
            }
        }

        @Override
        public @Nullable Envelope dequeue() {
            Envelope next = queue.poll();
            if (next != null) {
                size.decrementAndGet();
            }
            return next;
        }

        @Override
        public int numberOfMessages() {
            return size.get();
        }

        @Override
        public boolean hasMessages() {
            return !queue.isEmpty();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope left = dequeue(); left != null; left = dequeue()) {
                if (!reject(left.message(), new CancellationException(owner.path() + " has stopped"))) {
                    deadLetters.enqueue(owner, left);
                }
            }
        }
    }
}
