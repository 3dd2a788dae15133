package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Content;
import java.util.HashMap;
import java.util.Map;

/**
 * One process of one instance. It takes events and emits effects. It owns no clock, thread, socket or randomness, so
 * the same events give the same run, whether a network or a seeded schedule drives it.
 *
 * <p>Rounds are communication-closed: a message is used in its own round or not at all. A message of a closed round is
 * counted and dropped; one of a later round is kept for it. A round closes for one of four reasons, in this order of
 * preference: the algorithm has heard {@linkplain dev.earshot.specs.Round#enough enough} and the policy allows closing;
 * the process must catch up with others; the timeout expires; or it waits only for {@linkplain Effects#suspected suspected} processes. Rounds are never skipped: a process that catches up
 * executes every round with what it received. It sends nothing in rounds that it leaves at once, unless the algorithm
 * is a waiting one. A round of a <em>waiting</em> algorithm stays open, whatever the reason to close it, until the
 * enforced claim holds. A timeout or a reason to catch up is remembered, and the timer repeats what was sent, since a
 * message may be lost.
 *
 * <p>An instance that takes too long falls back to timed rounds, which ignore {@code enough} and wait for every process
 * that is not silent. All rounds of a synchronous algorithm are timed.
 *
 * <p>After a timeout a process announces its round to the processes for which it has no message. Otherwise nobody would
 * catch up in rounds where only coordinators receive (PSync, section on liveness: "heartbeats").
 *
 * <p>A process hears its own message at once: p is in HO(p, r) if p sent to itself in round r. In a waiting or
 * synchronous algorithm, and after falling back, a process announces that it sends nothing, and so is still heard of. HO(p, r) then has the model's meaning, and
 * contains p. In other rounds, a process says so only where {@link Silence} has it.
 *
 * <p>A process that has put out its result stays for the others. It is quiet at first: it holds back what it would
 * send, until its timer runs out or it hears from a process that needs it; then it goes on like any other. It leaves
 * when all are done. It also leaves when the rest are suspected, or after as many quiet timeouts as the policy's linger says. These ways require that
 * results may be told, since that is all that latecomers get.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public final class RoundMachine<P extends RoundProcess<?, ?>> extends Rounds<P> {
    /** What leads to code of the author or of a policy. */
    private enum Trigger {
        START,
        RESUME,
        PRESENT,
        SIGNAL,
        TIMED_OUT,
        SUSPECTED,
        RECONNECTED,
        RELEASED
    }

    private record Original(int round, Pid sender) {}

    private final SeededCoins coins;
    private final CoordinatorTurns turns;

    /** The originals of altered messages; null while there is none. */
    private Map<Original, Object> originals;

    RoundMachine(ProcessContext<P> context, Effects effects, SeededCoins.Listener tosses) {
        this(
                new SeededCoins(tosses, context.script == null ? null : context.script.coins()),
                new CoordinatorTurns(context.coordinators, context.n),
                context,
                effects);
    }

    private RoundMachine(SeededCoins coins, CoordinatorTurns turns, ProcessContext<P> context, Effects effects) {
        super(context, effects, context.protocol.host(context.n, context.self, turns, coins));
        this.turns = turns;
        this.coins = coins;
        if (context.isMeasured) {
            host.recordTo(context.model);
        }
        timing.askFor(host.process(), context.model);
    }

    /** The turns of its coordinators begin with this process. Call it before the machine starts or resumes. */
    public void coordinateFrom(int process) {
        turns.beginWith(process);
    }

    /**
     * Begins, with the input of this process and the seed of its coin tosses.
     *
     * @throws IllegalStateException if it has begun before
     */
    public void start(Object input, long seed, long time) {
        enter(Trigger.START, input, seed, time);
    }

    /**
     * Goes on after a crash, in the round that was {@linkplain Effects#persist persisted} last. It sends again what
     * that round sends, and puts out its result again. What it had received in that round is lost, as any message may
     * be.
     *
     * @throws IllegalStateException if it has begun before
     */
    public void resume(Persisted kept, long seed, long time) {
        enter(Trigger.RESUME, kept, seed, time);
    }

    private void enter(Trigger trigger, Object content, long seed, long time) {
        if (!isNew()) {
            throw new IllegalStateException(context.self + " was started twice in one instance; a process that restarts"
                    + " without its state takes no further part in it");
        }
        at(time);
        coins.reset(seed);
        on(trigger, context.self.index(), 0, null, content);
    }

    /**
     * All code of the author and of policies runs in here: whatever that throws fails this process, and nothing else.
     */
    private void on(Trigger trigger, int from, int round, SenderStatus progress, Object content) {
        try {
            switch (trigger) {
                case START -> begin(content);
                case RESUME -> restore((Persisted) content);
                case PRESENT -> presence(from, round, progress);
                case SIGNAL -> signal(from, round, progress, (SynchroniserSignal) content);
                case TIMED_OUT -> expire(round);
                case SUSPECTED -> settleAnew();
                case RECONNECTED -> timer.resetBackoff();
                case RELEASED -> release();
            }
        } catch (Throwable thrown) {
            if (!failsProcess(thrown)) {
                throw thrown;
            }
            fail(thrown);
        }
    }

    private boolean failsProcess(Throwable thrown) {
        return isOthersCode() || thrown instanceof RefusedException;
    }

    /** Resets an ended machine for another instance; the caller drops the old one. */
    public void renew() {
        context.protocol.fields().copy(context.pristine, host.process());
        host.moveTo(0);
        clear();
    }

    /** A message came. */
    public void received(int from, int round, SenderStatus progress, Object payload, long time) {
        if (!isFromOther(from)) {
            return;
        }
        if (payload instanceof SynchroniserSignal) {
            at(time);
            if (progress == SenderStatus.WORKING || !markDone(from)) {
                on(Trigger.SIGNAL, from, round, progress, payload);
            }
            return;
        }
        if (!accepts(round, payload)) {
            context.counters.badPayload++;
            return;
        }
        at(time);
        if (progress != SenderStatus.WORKING && markDone(from)) {
            return;
        }
        // as in on(), without its dispatch: this is the hot path
        try {
            message(from, round, progress, payload);
        } catch (Throwable thrown) {
            if (!failsProcess(thrown)) {
                throw thrown;
            }
            fail(thrown);
        }
    }

    /** Notes that the next message was altered in transit, and gives its original. Only an observer learns of that. */
    public void wasSent(int from, int round, Object original) {
        originals = originals == null ? new HashMap<>() : originals;
        originals.put(new Original(round, Pid.of(from)), original);
    }

    /** Tells which messages in the mailbox of the round, which has just ended, are not what was sent. */
    void tellAltered(int round, RunObserver<?> observer) {
        if (originals == null) {
            return;
        }
        for (Pid sender : heard()) {
            Object sent = originals.get(new Original(round, sender));
            if (sent != null && !Content.same(sent, messageOf(sender))) {
                observer.altered(round, new HeardOfSets.Altered(context.self, sender, messageOf(sender)));
            }
        }
        originals.keySet().removeIf(it -> it.round() <= round);
    }

    private boolean isOther(int process) {
        return process >= 0 && process < context.n && process != context.self.index();
    }

    private boolean isFromOther(int from) {
        if (!isRunning()) {
            context.counters.stopped++;
            return false;
        }
        if (!isOther(from)) {
            context.counters.unknownSender++;
            return false;
        }
        return true;
    }

    /** Another process, which has no message for this one, announces its round. */
    public void present(int from, int round, SenderStatus progress, long time) {
        if (!isFromOther(from)) {
            return;
        }
        if (round < 0) {
            context.counters.badPayload++;
            return;
        }
        at(time);
        if (progress != SenderStatus.WORKING && markDone(from) || round < current) {
            return;
        }
        on(Trigger.PRESENT, from, round, progress, null);
    }

    /** The timer set for the round ran out. */
    public void timedOut(int round, long time) {
        if (!isRunning() || round != current) {
            context.counters.staleTimers++;
            return;
        }
        at(time);
        on(Trigger.TIMED_OUT, context.self.index(), round, null, null);
    }

    /** The {@linkplain Effects#suspected suspected} processes have changed. */
    public void reconsider(long time) {
        if (isRunning()) {
            at(time);
            on(Trigger.SUSPECTED, context.self.index(), current, null, null);
        }
    }

    /**
     * The process hears others again: timeouts are as if none had expired in this instance. A synchronous algorithm
     * keeps its timeouts, since its safety depends on them.
     */
    public void resetTimeouts(long time) {
        if (isRunning() && context.protocol.spec().synchrony() != Spec.Synchrony.SYNCHRONOUS) {
            at(time);
            on(Trigger.RECONNECTED, context.self.index(), current, null, null);
        }
    }

    /**
     * No round times out until {@link #releaseTimeouts} or a result. That only makes rounds longer, so it is safe unless the algorithm is synchronous.
     *
     * @hidden
     */
    @Internal
    public void holdTimeouts(long time) {
        at(time);
        hold();
    }

    /**
     * Rounds time out again, the current one after a whole timeout.
     *
     * @hidden
     */
    @Internal
    public void releaseTimeouts(long time) {
        at(time);
        on(Trigger.RELEASED, context.self.index(), current, null, null);
    }

    /**
     * Its timer, as far as a member's recovery reads and changes it between events.
     *
     * @hidden
     */
    @Internal
    public RoundTimer timer() {
        return timer;
    }

    /**
     * Called before the start. The process begins with its timeouts held, and sends nothing until they are released or another process is heard of. To the others it is merely slow.
     *
     * @hidden
     */
    @Internal
    public void startDormant() {
        isDormant = true;
    }

    /** Another process has put out its result. */
    public void peerDone(int from, long time) {
        if (isRunning() && isOther(from)) {
            at(time);
            markDone(from);
        }
    }

    /** No process that is up needs this one any more. The caller knows this without messages from the others. */
    public void allDone() {
        if (isRunning()) {
            end(End.ALL_DONE);
        }
    }

    /**
     * Whether another process that has no result in this round should be told the result of this one.
     *
     * @hidden
     */
    @Internal
    public boolean owesResult(int round, long time) {
        at(time);
        return hasOutput() && hasHelpedInVain(round);
    }

    /**
     * Another process told its result. Without a result of its own this one leaves with that, if the algorithm lets
     * results be {@linkplain Spec#allowTelling told}.
     */
    public void told(int from, Object value, long time) {
        if (hasOutput()) {
            peerDone(from, time);
        } else if (isFromOther(from) && value != null && context.tells()) {
            at(time);
            effects.learned(from, value);
            end(End.LEARNED);
        }
    }

    /**
     * The process lost its state. It must not send again what it may have sent before, nor anything else: it is out.
     */
    public void recovered(long time) {
        if (!hasEnded()) {
            at(time);
            end(End.BARRED);
        }
    }

    /** Stops the machine for an external reason. */
    public void stop(End reason) {
        if (!hasEnded()) {
            end(reason);
        }
    }

    /** The process in its state at the start of the current round; not to be changed. */
    public P process() {
        return host.process();
    }

    /** The number of the current round, counted from 0. */
    public int round() {
        return current;
    }
}
