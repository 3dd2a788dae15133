package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.Arrays;

/**
 * Takes what a process sends in one round: at most one message to each process, and no null.
 *
 * @param <M> the messages of the round
 */
public interface Outbox<M> {
    /**
     * Sends the message to every process, the sender included.
     *
     * @throws IllegalStateException if this process has sent in this round already
     * @throws NullPointerException if the message is null
     */
    void broadcast(M message);

    /**
     * Sends the message to one process. Further calls may address others.
     *
     * @throws IllegalStateException if this process has sent to it in this round already
     * @throws NullPointerException if the destination or the message is null
     */
    void send(Pid to, M message);

    /**
     * Sends each process its own message.
     *
     * @throws IllegalStateException if this process has sent in this round already
     * @throws NullPointerException if a message is null
     */
    void sendEach(Term<Pid, M> message);

    /**
     * The engine's side of an {@link Outbox}: what one process sent in one round. Reused from round to round.
     *
     * @param <M> the messages of the round
     * @hidden
     */
    @Internal
    final class Outgoing<M> implements Outbox<M> {
        // numbers and not an enum: a round stores and compares them several times
        private static final int NOBODY = -1;
        private static final int ALL = -2;
        private static final int EACH = -3;

        private final int n;
        /** The index of the only destination, or one of the three above. */
        private int to = NOBODY;

        private M message;
        /** Made when it is first needed. */
        private Object[] each;

        /** For rounds among n processes. */
        public Outgoing(int n) {
            this.n = n;
        }

        /** Forgets what was sent. */
        public void clear() {
            if (to == EACH) {
                Arrays.fill(each, null);
            }
            to = NOBODY;
            message = null;
        }

        @Override
        public void broadcast(M message) {
            begin(ALL);
            this.message = checked(message);
        }

        @Override
        public void send(Pid destination, M message) {
            if (to != NOBODY && destination != null && destination.index() < n && to(destination.index()) == null) {
                sendAlso(destination.index(), checked(message));
                return;
            }
            // the call counts as the one of this round, also if it is refused
            begin(ALL);
            if (destination == null) {
                throw new NullPointerException("send(to, message): the destination is null");
            }
            if (destination.index() >= n) {
                throw new IllegalArgumentException(
                        "send to " + destination + ", but there are " + n + " processes, p0..p" + (n - 1));
            }
            this.to = destination.index();
            this.message = checked(message);
        }

        private void sendAlso(int destination, M further) {
            each = each == null ? new Object[n] : each;
            if (to >= 0) {
                each[to] = message;
            }
            to = EACH;
            message = null;
            each[destination] = further;
        }

        @Override
        public void sendEach(Term<Pid, M> messages) {
            each = each == null ? new Object[n] : each;
            begin(EACH);
            for (int q = 0; q < n; q++) {
                each[q] = checked(messages.of(Pid.of(q)));
            }
        }

        private void begin(int kind) {
            if (to != NOBODY) {
                throw new IllegalStateException("a process may send only once to each process in a round;"
                        + " use sendEach(q -> …) for different messages to different processes");
            }
            to = kind;
        }

        private static <T> T checked(T message) {
            if (message == null) {
                throw new NullPointerException("the message is null; send nothing, or an empty Optional");
            }
            return message;
        }

        /** Whether nothing was sent. */
        public boolean isSilent() {
            return to == NOBODY;
        }

        /** Whether everybody was sent the same message. */
        public boolean isBroadcast() {
            return to == ALL;
        }

        /** The message for the process with this index, or null if it was sent none. */
        @SuppressWarnings("unchecked")
        public M to(int destination) {
            if (to == ALL || to == destination) {
                return message;
            }
            return to == EACH ? (M) each[destination] : null;
        }

        /** The only destination if one process was addressed by {@code send}, else -1. */
        public int onlyDestination() {
            return Math.max(to, -1);
        }
    }
}
