package dev.earshot.runtime.member;

import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.core.SenderStatus;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import java.util.function.LongConsumer;

/**
 * Takes each message to its instance. A message of an unused number waits, since its instance may still start. A used
 * number that is not live is over or barred here; the router answers in its place.
 */
final class MessageRouter<P extends RoundProcess<?, ?>> {
    private static final SenderStatus[] PROGRESS = SenderStatus.values();

    /** Most instances are decided within this many phases, and none falls back in them. */
    private static final int USUAL_PHASES = 2;

    private final ProcessContext<P> context;
    private final MemberInterceptor<P> environment;
    private final LiveInstances<P> live;
    private final Turn<P> turn;
    private final MemberOutbox outbox;
    private final LongConsumer heardOf;
    private final EarlyMessages early;
    private long unclaimed;

    /** @param heardOf gets the number of a message if it is unused, and may start that instance */
    MessageRouter(
            ProcessContext<P> context,
            int mostEarly,
            MemberInterceptor<P> environment,
            LiveInstances<P> live,
            Turn<P> turn,
            MemberOutbox outbox,
            LongConsumer heardOf) {
        this.context = context;
        this.environment = environment;
        this.live = live;
        this.turn = turn;
        this.outbox = outbox;
        this.heardOf = heardOf;
        this.early = new EarlyMessages(mostEarly);
    }

    void handle(int from, byte kind, long number, int round, Object payload) {
        LiveInstance<P> it = live.get(number);
        if (it == null) {
            notLive(from, kind, number, round, payload);
            return;
        }
        RoundMachine<P> machine = turn.of(it);
        long clock = turn.clock();
        if (it.result != null && kind < Batch.DONE) {
            kind = answer(it, from, kind, round);
        }
        if (kind < Batch.PRESENT) {
            machine.received(from, round, PROGRESS[kind - Batch.ROUND], arriving(it, from, round, payload), clock);
        } else if (kind < Batch.DONE) {
            machine.present(from, round, PROGRESS[kind - Batch.PRESENT], clock);
        } else if (kind == Batch.DONE) {
            machine.peerDone(from, clock);
        } else if (kind == Batch.GONE) {
            gone(it, from);
        } else if (kind == Batch.REPORT) {
            return;
        } else if (it.result != null) {
            machine.peerDone(from, clock);
        } else if (context.tells()) {
            machine.told(from, payload, clock);
        } else {
            gone(it, from);
        }
        live.reclaimIfEnded(it);
    }

    /**
     * Tells the result of a decided instance, if the sender needs that. Returns the kind of entry that the machine is to see: a
     * sidelined sender counts as done, so that no further rounds are run for it.
     */
    private byte answer(LiveInstance<P> it, int from, byte kind, int round) {
        boolean isOnlyTold = turn.sidelining != null && turn.sidelining.onlyTells(from);
        if (asks(kind)) {
            // those that remain may be too few to take the sender through further rounds
            boolean deserted = (isOnlyTold || !it.gone.isEmpty()) && round >= it.machine.round();
            if ((deserted || it.machine.owesResult(round, turn.clock()))
                    && !hasAnswersQueued(from, kind, round)
                    && context.tells()) {
                outbox.post(from, Batch.TOLD, it.number, 0, it.result, turn.now());
            }
        }
        return isOnlyTold
                ? (byte) ((kind < Batch.PRESENT ? Batch.ROUND : Batch.PRESENT) + SenderStatus.DONE.ordinal())
                : kind;
    }

    private Object arriving(LiveInstance<P> it, int from, int round, Object sent) {
        Object arriving = sent instanceof NullMessage || sent instanceof SynchroniserSignal
                ? sent
                : environment.arriving(from, round, sent);
        if (arriving != sent && it.instance.observer() != null) {
            it.machine.wasSent(from, round, sent);
        }
        return arriving;
    }

    /** A process gives an instance up when all others have left it. If it has no result, also when only those can go on. */
    private void gone(LiveInstance<P> it, int from) {
        it.gone = it.gone.with(Pid.of(from));
        it.machine.peerDone(from, turn.clock());
        if (it.gone.size() == context.n() - 1
                || (it.result == null
                        && context.isCutOff(it.gone)
                        && context.liveSets().areEnough(it.gone))) {
            it.machine.stop(End.STOPPED);
        }
    }

    /** Whether the sender is in a round and has no result. */
    private static boolean asks(byte kind) {
        return kind == Batch.ROUND + SenderStatus.WORKING.ordinal()
                || kind == Batch.PRESENT + SenderStatus.WORKING.ordinal();
    }

    private void notLive(int from, byte kind, long number, int round, Object payload) {
        if (kind == Batch.REPORT) {
            return;
        }
        if (!live.used().contains(number)) {
            heardOf.accept(number);
            if (live.used().contains(number)) {
                handle(from, kind, number, round, payload);
            } else {
                unclaimed += early.keep(from, kind, number, round, payload);
            }
            return;
        }
        if (kind < Batch.PRESENT && !(payload instanceof SynchroniserSignal) && payload != NullMessage.SILENCE) {
            live.stragglers.received(number, from, round, turn.clock());
        }
        Object result = live.result(number);
        boolean asks = asks(kind);
        // most who ask here have a result by now; only the others need to find out whether they may take this one
        if (result != null && asks && mayTell()) {
            if (!hasAnswersQueued(from, kind, round)) {
                outbox.post(from, Batch.TOLD, number, 0, result, turn.now());
            }
            return;
        }
        if (asks) {
            unclaimed++;
        }
        if (kind < Batch.DONE) {
            outbox.post(from, Batch.GONE, number, 0, null, turn.now());
        }
    }

    /**
     * Whether the sender is merely working through a long queue, which probably holds all that it needs. Telling it the
     * result would add to that. If it needs more, it times out, and asks in a later phase; a waiting algorithm could not.
     */
    private boolean hasAnswersQueued(int from, byte kind, int round) {
        return kind < Batch.PRESENT
                && from >= 0
                && from < context.n()
                && live.recovery.isFarBehind(from)
                && context.protocol().spec().enforced().isEmpty()
                && context.protocol().roundOrder().phase(round) < USUAL_PHASES;
    }

    private boolean mayTell() {
        return context.rules().has(RuntimeRule.TELLING)
                && context.protocol().telling().isPossible();
    }

    /** Handles the messages that waited for these numbers, which are used. */
    void handOver(long first, long last) {
        if (early.size() > 0) {
            early.handOver(first, last, this::handle);
        }
    }

    int waiting() {
        return early.size();
    }

    long unclaimed() {
        return unclaimed;
    }

    void clear() {
        early.clear();
    }
}
