package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.SentMessageArchive;
import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.PidSet;
import java.util.Arrays;

/**
 * The messages that one process sent in the current round. For a waiting algorithm it also keeps earlier rounds for
 * retransmission, since a lost message could otherwise block its receiver.
 */
final class Outbound {
    private static final int NOTHING_SENT = -2;

    private final int n;
    private final int self;
    private final boolean announcesAlways;
    /** The earlier rounds of a waiting algorithm; else null. */
    private final Past ownPast;

    private boolean announces;
    private Past past;
    private Outgoing<Object> out;
    private int round = -1;
    private int receiver = NOTHING_SENT;
    /** Those that get {@link NullMessage#SILENCE} in the current round, unless all are told in any case. */
    private PidSet toldOfSilence = PidSet.empty();

    /**
     * Of process {@code self}.
     *
     * @param announces whether the others are told of it when they are sent nothing
     * @param capacity what was sent in this many rounds is kept, to be sent again; may be 0
     */
    Outbound(int n, int self, boolean announces, int capacity) {
        this.n = n;
        this.self = self;
        this.announcesAlways = announces;
        this.announces = announces;
        this.ownPast = capacity > 0 ? new Past(n, capacity) : null;
        this.past = ownPast;
        this.out = new Outgoing<>(n);
    }

    /** Earlier rounds, by number modulo the capacity. */
    private static final class Past {
        final Outgoing<Object>[] sent;
        final int[] rounds;
        /** To whom which round was repeated last, and when. */
        final int[] answeredRound;

        final long[] answeredAt;

        @SuppressWarnings("unchecked")
        Past(int n, int capacity) {
            this.sent = (Outgoing<Object>[]) new Outgoing<?>[capacity];
            this.rounds = new int[capacity];
            this.answeredRound = new int[n];
            this.answeredAt = new long[n];
            clear();
        }

        void clear() {
            for (Outgoing<Object> old : sent) {
                if (old != null) {
                    old.clear();
                }
            }
            Arrays.fill(rounds, -1);
            Arrays.fill(answeredRound, -1);
        }
    }

    void clear() {
        out.clear();
        round = -1;
        receiver = NOTHING_SENT;
        announces = announcesAlways;
        past = ownPast;
        if (past != null) {
            past.clear();
        }
    }

    /** For the rest of the instance, every round sends something to everybody, and the round before can be repeated. */
    void fallBack() {
        announces = true;
        past = past == null ? new Past(n, 2) : past;
    }

    /** Whether earlier rounds are kept. */
    boolean canRepeat() {
        return past != null;
    }

    /** Offers the archive the round that is forgotten when this one begins. */
    void offerOldest(int newRound, SentMessageArchive archive) {
        int place = newRound % past.rounds.length;
        if (past.rounds[place] >= 0) {
            archive.offer(past.rounds[place], to -> sent(past.sent[place], to));
        }
    }

    /** An empty outbox for the round. */
    Outgoing<Object> next(int newRound) {
        round = newRound;
        if (past != null) {
            int place = newRound % past.rounds.length;
            if (past.sent[place] == null) {
                past.sent[place] = new Outgoing<>(n);
            }
            past.rounds[place] = newRound;
            out = past.sent[place];
        }
        out.clear();
        return out;
    }

    /** The outbox of the round is filled, and these processes are to be told that it has nothing for them. */
    void saySilenceTo(PidSet receivers) {
        toldOfSilence = receivers;
    }

    /** Whether something was, or could have been, sent in the round, which is the current one. */
    boolean has(int current) {
        return round == current;
    }

    /** Whether no round so far, the current one included, has sent anything. */
    boolean hasOnlyListened(int current) {
        return has(current) && receiver == NOTHING_SENT;
    }

    /** The only receiver of the last messages, or {@link TimeoutFloor#NOBODY}. */
    int onlyReceiver() {
        return receiver == NOTHING_SENT ? TimeoutFloor.NOBODY : receiver;
    }

    /** Whether the current round has no message for a process outside this set. */
    boolean isOnlyFor(PidSet receivers) {
        int only = out.onlyDestination();
        return out.isSilent() || only >= 0 && receivers.contains(only);
    }

    /** Whether the current round has a message for another process. */
    boolean hasMessageForOthers() {
        return !out.isSilent() && out.onlyDestination() != self;
    }

    /** Whether the process has last sent in this round, and the same to all. */
    boolean wasBroadcast(int last) {
        return round == last && out.isBroadcast();
    }

    /** Whether some process hears nothing of the current round. */
    boolean omitsSome() {
        for (int q = 0; !announces && !out.isBroadcast() && q < n; q++) {
            if (to(q) == null) {
                return true;
            }
        }
        return false;
    }

    /** Sends the other processes what the current round has for them. */
    void transmit(Effects effects, SenderStatus progress) {
        int only = out.onlyDestination();
        if (announces != announcesAlways) {
            // an instance that has fallen back hears from all
            receiver = TimeoutFloor.NOBODY;
        } else if (!out.isSilent()) {
            receiver = only < 0 ? TimeoutFloor.NOBODY : only;
        }
        if (out.isBroadcast() || out.isSilent()) {
            Object payload = out.isSilent() ? nothing() : out.to(self);
            if (payload != null && n > 1) {
                effects.broadcast(round, progress, payload);
            }
        } else if (only >= 0 && !announces) {
            if (only != self) {
                effects.send(only, round, progress, out.to(only));
            }
        } else {
            for (int q = 0; q < n; q++) {
                Object payload = sent(out, q);
                if (q != self && payload != null) {
                    effects.send(q, round, progress, payload);
                }
            }
        }
        for (int q = 0; !announces && q < toldOfSilence.bound(); q++) {
            if (q != self && toldOfSilence.contains(q)) {
                effects.send(q, round, progress, NullMessage.SILENCE);
            }
        }
    }

    /** What the process hears of itself in the current round; null if that is not told. */
    Object own() {
        return to(self);
    }

    /** What the current round has for a process; null if it is told nothing. */
    Object to(int process) {
        Object payload = sent(out, process);
        return payload == null && toldOfSilence.contains(process) ? NullMessage.SILENCE : payload;
    }

    private Object sent(Outgoing<Object> messages, int to) {
        Object message = messages.to(to);
        return message == null ? nothing() : message;
    }

    private Object nothing() {
        return announces ? NullMessage.SENT : null;
    }

    /**
     * What the process was sent in an earlier round, to be sent again; null if it is not kept, or if that was less than
     * a pause ago.
     *
     * @param archive has older rounds; may be null
     */
    Object again(int to, int earlier, long now, long pause, SentMessageArchive archive) {
        int place = earlier % past.rounds.length;
        boolean answered = past.answeredRound[to] == earlier && now - past.answeredAt[to] < pause;
        Object message = past.rounds[place] == earlier
                ? sent(past.sent[place], to)
                : archive == null ? null : archive.sent(earlier, to);
        if (message == null || answered) {
            return null;
        }
        past.answeredRound[to] = earlier;
        past.answeredAt[to] = now;
        return message;
    }
}
