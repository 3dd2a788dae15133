package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.runtime.progress.AttemptClock;
import dev.earshot.runtime.progress.HastyProcesses;
import dev.earshot.runtime.progress.ProgressRules;
import dev.earshot.runtime.progress.ProgressState;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.progress.SentMessageArchive;
import dev.earshot.runtime.progress.SwiftPacer;
import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/**
 * The rounds of one process in one instance, one after the other: what comes for them, when they close, and what is
 * sent. All code of the author and of policies runs in here. {@link RoundMachine} adds the checks of events. The two
 * are one object, since every message passes through both. {@link RoundTimer} says for how long a round waits.
 *
 * <p>Each event ends in {@link #settle}, which closes rounds as long as there is reason to. The transcripts of
 * {@code RoundTranscriptsTest} show events with their effects.
 */
sealed class Rounds<P extends RoundProcess<?, ?>> permits RoundMachine {
    private enum Status {
        NEW,
        RUNNING,
        ENDED
    }

    /** The methods of the author, by the numbers below. */
    private static final List<String> METHODS = List.of("init", "send", "enough", "update", "output");

    private static final int NONE = -1;
    private static final int INIT = 0;
    private static final int SEND = 1;
    private static final int ENOUGH = 2;
    private static final int UPDATE = 3;
    private static final int OUTPUT = 4;

    final ProcessContext<P> context;
    final Effects effects;
    final ProcessHost<P> host;
    private final Inbox inbox;
    private final Outbound outbound;
    final Peers others;
    final AfterDecision afterwards;
    final Timing timing;
    final RoundTimer timer;
    private final HelpNotices help;
    private final RoundOrder order;
    private final CoordinatorLookup coordinators;
    private final IdlePhases idlePhases = new IdlePhases();
    /** Null unless late members are sidelined. */
    private final SidelinedMembers sidelined;
    /** Null unless the sources of results are checked. */
    private final ResultSources sources;
    /** Made when a message first comes before its round. */
    private LaterRounds later;

    private Status status = Status.NEW;
    long now;
    /** The number of the current round, as the host has it. */
    int current;
    /** The place of the current round in its phase. */
    int kind;

    /** Which code of the author is running. It is set around each call, and a number needs no write barrier. */
    private int running = NONE;

    /** Null without a synchroniser. The default one is made when the process first lags, as it agrees with the rest before. */
    SynchroniserAdapter pacing;

    /** Null until a rule of progress may apply. */
    ProgressState pace;

    /** Null unless some process is hasty, and the instance has not fallen back. */
    private HastyProcesses hasty;
    /** Whether another process has fallen back, or earlier instances have had to. */
    private boolean isCalled;
    /** Set with the default {@link #pacing}. */
    private SwiftPacer swift;
    /** Whether the process has not sent its first messages, and waits for a place or for a word of another. */
    boolean isDormant;

    long startedAt;

    /** Whether others may wonder where this process is: its last round ran out of time. */
    private boolean announce;
    /** Whether anybody was suspected when the machine last looked. It spares each message that question. */
    private boolean suspects;

    Rounds(ProcessContext<P> context, Effects effects, ProcessHost<P> host) {
        this.context = context;
        this.effects = effects;
        this.host = host;
        this.inbox = new Inbox(context.n);
        this.outbound = new Outbound(
                context.n,
                context.self.index(),
                waits() || context.regime.announcesAlways(),
                waits() ? context.policy.repeat() : 0);
        this.others = new Peers(
                context.n,
                () -> context.liveSets.quorum(effects.suspected()),
                context.isSwift || context.synchroniser != null
                        ? CatchUp.after(context.isSwift ? context.regime.liars() + 1 : 1)
                        : context.policy.catchUp());
        this.order = RoundOrder.of(host.process());
        this.afterwards = new AfterDecision(
                host.roundsPerPhase(), context.policy.linger(), context.regime.has(RuntimeRule.QUIET));
        this.timing = new Timing(context.timeouts, order);
        this.help = new HelpNotices(effects);
        this.timer = new RoundTimer(this, context, timing, help);
        this.coordinators = new CoordinatorLookup(context, host, order);
        this.sidelined = context.sidelining == null ? null : new SidelinedMembers(this, context, help);
        this.sources = context.sourcesCheck == null ? null : new ResultSources(context.self, context.n);
    }

    /** Whether the algorithm is a waiting one. */
    private boolean waits() {
        return context.enforced != null;
    }

    /** Resets it for another instance. */
    void clear() {
        inbox.clear();
        if (sources != null) {
            sources.clear();
        }
        if (later != null) {
            later.clear();
        }
        outbound.clear();
        others.clear();
        afterwards.clear();
        current = 0;
        kind = 0;
        timer.clear();
        announce = false;
        coordinators.clear();
        idlePhases.clear();
        if (sidelined != null) {
            sidelined.clear();
        }
        pacing = null;
        pace = null;
        swift = null;
        hasty = null;
        isDormant = false;
        isCalled = false;
        running = NONE;
        status = Status.NEW;
    }

    /** Sets the current time. */
    void at(long time) {
        now = time;
    }

    boolean isNew() {
        return status == Status.NEW;
    }

    /** Whether it has begun and not ended. */
    public boolean isRunning() {
        return status == Status.RUNNING;
    }

    /** Whether it has ended. */
    public boolean hasEnded() {
        return status == Status.ENDED;
    }

    /** Whether the process has put out its result. */
    public boolean hasOutput() {
        return afterwards.hasBegun();
    }

    Object messageOf(Pid sender) {
        return inbox.mailbox().from(sender);
    }

    /** Whom the process has heard of so far in the current round. */
    public PidSet heard() {
        return inbox.heard();
    }

    /** Whether what was thrown just now comes from the code of the author, or from a policy. */
    boolean isOthersCode() {
        return running != NONE || timing.isAsking();
    }

    /** Whether a message with this content can be one of the round. */
    boolean accepts(int round, Object payload) {
        if (payload instanceof NullMessage nothing) {
            return round >= 0 && context.expects(nothing);
        }
        return round >= 0 && context.types.accepts(round == current ? kind : order.place(round), payload);
    }

    private void run() {
        status = Status.RUNNING;
        startedAt = now;
        timer.start();
        help.clear();
        if (context.memory != null) {
            isCalled = context.memory.isHurried() && !waits();
        }
        noteSuspects();
        if (context.synchroniser != null) {
            pacing = new SynchroniserAdapter(this, context.synchroniser);
        }
        if (context.regime.timing() == ProgressRules.Timing.ALWAYS) {
            pace();
        }
        if (isDormant) {
            hold();
        } else {
            noteSidelined();
        }
    }

    /** Makes it if there is none yet. */
    ProgressState pace() {
        if (pace == null) {
            pace = new ProgressState(
                    context.regime,
                    context.blocks,
                    context.memory,
                    order,
                    context.policy,
                    others,
                    context.self.index(),
                    waits(),
                    now);
        }
        return pace;
    }

    boolean isSynchronous() {
        return pace != null && pace.isSynchronous();
    }

    /**
     * A synchronous algorithm needs equal timeouts. An instance that was interrupted or has fallen back may have waited
     * for an outage.
     */
    private boolean teachesPolicy() {
        boolean isTaughtByMemory = context.memory != null && hasFallenBack();
        return !isSynchronous() && !timer.isHeld() && !timer.wasInterrupted() && !isTaughtByMemory;
    }

    boolean hasFallenBack() {
        return pace != null && pace.hasFallenBack();
    }

    boolean isTimed() {
        return pace != null && pace.isTimed();
    }

    private boolean hasTakenTooLong() {
        return timer.attempt().hasTakenTooLong(now);
    }

    void begin(Object input) {
        run();
        running = INIT;
        context.updates.init(host, input);
        checkState();
        running = NONE;
        effects.started();
        effects.persist(0);
        if (context.failure != null) {
            RefusedException failure = context.failure;
            context.failure = null;
            throw failure;
        }
        open();
        settle();
    }

    /** What was sent in earlier rounds is computed again from their states, so that it can be repeated. */
    void restore(Persisted kept) {
        run();
        int round = kept.round() - kept.states().size();
        for (Object[] state : kept.states()) {
            context.protocol.fields().restore(host.process(), state);
            host.moveTo(++round);
            current = round;
            if (round < kept.round()) {
                running = SEND;
                sendChecked(round, outbound.next(round));
                running = NONE;
            }
        }
        if (sources != null) {
            sources.add(context.self.index(), round);
        }
        kind = order.place(round);
        timing.resumed(now);
        announce = !isSynchronous();
        effects.resumed(round);
        if (kept.result() != null) {
            afterwards.begin(kept.resultRound(), -1);
            effects.output(kept.resultRound(), kept.result());
        }
        open();
        settle();
    }

    void message(int from, int round, SenderStatus progress, Object payload) {
        if (sources != null) {
            sources.add(from, round);
        }
        boolean again = others.isIn(from, round);
        if (pace != null) {
            if (pace.welcomes(from, round, now) && outbound.has(current)) {
                repeatTo(from);
            }
            pace.heard(from, round, !again, now);
        }
        if (context.memory != null) {
            context.memory.heard(from);
        }
        if (payload == NullMessage.SENT && !waits()) {
            isCalled = true;
        }
        if (round == current) {
            onTime(from, progress, payload);
        } else if (round < current) {
            late(from, round, progress, payload, again);
        } else {
            ahead(from, round, progress, payload);
        }
    }

    void presence(int from, int round, SenderStatus progress) {
        if (pace != null) {
            pace.timedOutInto(from, round);
        }
        others.isIn(from, round);
        follow(from, round, round > current);
        wake(progress, round);
        settle();
    }

    void signal(int from, int round, SenderStatus progress, SynchroniserSignal signal) {
        others.isIn(from, round);
        others.raiseTarget(round);
        wake(progress, round);
        if (pacing != null) {
            pacing.tell(pacer -> pacer.signalled(Pid.of(from), signal.value()));
        }
        settle();
    }

    SenderStatus progress() {
        return afterwards.progress(current);
    }

    private void onTime(int from, SenderStatus progress, Object payload) {
        if (!inbox.put(from, payload)) {
            context.counters.duplicate++;
            return;
        }
        if (teachesPolicy() && Silence.measuresDelay(payload)) {
            timing.heard(current, kind, from, now);
        }
        wake(progress, current);
        settle();
    }

    private void late(int from, int round, SenderStatus progress, Object payload, boolean again) {
        context.counters.late++;
        if (teachesPolicy() && Silence.measuresDelay(payload)) {
            timing.late(round, current, from, !again, now);
        }
        // whoever is stuck in an old round repeats what it sent, or is more than one round behind
        boolean stuck = others.reached(from) == round && (again || round < current - 1);
        // one that has its result and cannot tell it helps only by catching up
        boolean mustCatchUp = !others.isDone(from) || (progress == SenderStatus.HELPING && waits() && !context.tells());
        if (outbound.canRepeat() && stuck && mustCatchUp) {
            long pause = timing.pause(round);
            Object repeated = outbound.again(from, round, now, pause, pace == null ? null : pace.archive());
            if (repeated != null) {
                context.counters.repeated++;
                effects.send(from, round, afterwards.progress(current), repeated);
            }
        }
    }

    private void ahead(int from, int round, SenderStatus progress, Object payload) {
        follow(from, round, round - current > SwiftPacer.LAG);
        if (later == null) {
            later = new LaterRounds(context.n, context.policy.ahead());
        }
        if ((long) round - current <= context.policy.ahead()) {
            if (!later.keep(round, from, payload)) {
                context.counters.duplicate++;
                return;
            }
            context.counters.kept++;
        } else if (round <= others.target()) {
            later.hold(round, from, payload);
        } else {
            context.counters.early++;
        }
        wake(progress, round);
        settle();
        if (later.dropHeld()) {
            // the leap did not get there
            context.counters.early++;
        }
    }

    /** Another process is in this round, and may have got there in haste. */
    private void follow(int from, int round, boolean isSudden) {
        if (isSudden) {
            // it may have known sooner
            noteSidelined();
        }
        AttemptClock attempt = timer.attempt();
        boolean isEarly = isSudden && !timing.hasExpired() && attempt.elapsed(now) < attempt.firstTimeout();
        if ((isEarly || (round - current > 1 && others.isQuorumAround(current))) && mayIgnoreHaste()) {
            hasty = hasty == null ? new HastyProcesses(context.n, context.self.index(), others) : hasty;
            hasty.add(from);
        }
        others.raiseTarget(hasty == null ? round : targetWithoutHaste());
        if (round > current && hasty != null && round > others.target()) {
            help.report(RuntimeRule.MAJORITY_PACE);
        } else if (round > current && timer.leastWait() > 0) {
            // it lengthens the wait before catching up
            timer.reportOverride();
        }
    }

    /** The others of a waiting algorithm, and liars, cannot run ahead; a process without timers must follow. */
    private boolean mayIgnoreHaste() {
        return context.blocks != null
                && context.regime.has(RuntimeRule.MAJORITY_PACE)
                && context.regime.liars() == 0
                && !waits()
                && !timer.wasHeld()
                && !hasFallenBack()
                && !afterwards.hasBegun();
    }

    private int targetWithoutHaste() {
        if (mayIgnoreHaste()) {
            return hasty.target(timing.hasExpired(), effects.suspected());
        }
        hasty = null;
        return others.highest();
    }

    private void wake(SenderStatus progress, int round) {
        endDormancy();
        if (afterwards.hear(progress, round)) {
            timer.endQuiet();
            if (!outbound.has(current)) {
                send(true);
            }
        }
    }

    private void endDormancy() {
        if (isDormant) {
            isDormant = false;
            noteSidelined();
            send(true);
        }
    }

    /** The timer set for the round ran out. */
    void expire(int round) {
        if ((sidelined != null && leavesSidelinedPhase()) || timer.putsOffTimeout()) {
            return;
        }
        if (pacing != null && pacing.timer != SynchroniserAdapter.NEVER) {
            now = Math.max(now, pacing.timer);
            pacing.wake();
            settle();
            return;
        }
        if (pace != null && !afterwards.isQuiet() && !pace.tick(now)) {
            repeat(round);
            return;
        }
        timer.unset();
        if (!isSynchronous()) {
            timing.ranOut(kind);
        }
        if (afterwards.isQuiet()) {
            quietTimeout();
            return;
        }
        boolean awaitsQuorum = pace != null && pace.awaitsQuorum(now);
        if (!awaitsQuorum) {
            timer.becomeOverdue();
        }
        if (hasty != null) {
            others.raiseTarget(targetWithoutHaste());
        }
        if (pace != null) {
            pace.timedOut(round);
        }
        if (pacing != null) {
            pacing.tell(Synchroniser.Pacer::timedOut);
        }
        settle();
        if (context.synchroniser != null && !waits() && current == round) {
            afterwards.stuck();
        }
        if ((waits() || awaitsQuorum) && status == Status.RUNNING && current == round) {
            if (waits()) {
                afterwards.stuck();
            }
            context.counters.repeated++;
            outbound.transmit(effects, afterwards.progress(round));
        }
    }

    /** The timer has run out. Returns whether the round has closed instead, since its coordinator is sidelined by now. */
    private boolean leavesSidelinedPhase() {
        int round = current;
        sidelined.noteDuration(now - startedAt);
        sidelined.update();
        if (!timer.isHeld() && sidelined.coordinate()) {
            settle();
        }
        return current != round || !isRunning();
    }

    /** A process waits for the one that it has asked. If it has asked nobody, as Paxos at first, that is its coordinator. */
    int awaited() {
        return outbound.hasOnlyListened(current) ? coordinator() : outbound.onlyReceiver();
    }

    /** A part of a timed round's timeout is over. */
    private void repeat(int round) {
        settle();
        if (status == Status.RUNNING && current == round) {
            for (int q = 0; q < context.n; q++) {
                if (q != context.self.index() && pace.repeatsTo(q)) {
                    repeatTo(q);
                }
            }
            timer.setNextPart(pace);
        }
    }

    private void repeatTo(int process) {
        context.counters.repeated++;
        effects.send(process, current, afterwards.progress(current), outbound.to(process));
    }

    /** A process that learns a result leaves, which a synchronous algorithm would take for one more crash. */
    boolean hasHelpedInVain(int round) {
        return context.regime.has(RuntimeRule.EARLY_TELLING)
                && !context.regime.isSynchronous()
                && (afterwards.isBeyondHelp(round) || hasTakenTooLong());
    }

    /** Nobody asked so far: send, in case someone waits who could not ask; leave in the end. */
    private void quietTimeout() {
        if (context.tells() && afterwards.isTimeToLeave()) {
            // without telling, it would set another timer
            help.report(RuntimeRule.TELLING);
            end(End.LINGERED);
            return;
        }
        if (outbound.has(current)) {
            outbound.transmit(effects, afterwards.progress(current));
        } else {
            send(true);
        }
        if (status == Status.RUNNING) {
            timer.arm();
        }
    }

    /** Whether that was the last one, so that this machine has ended. */
    boolean markDone(int from) {
        return others.markDone(from) && afterwards.hasBegun() && leaveIfUnneeded();
    }

    /** Ends a machine that has its result, unless somebody may need it. Returns whether it has ended. */
    private boolean leaveIfUnneeded() {
        if (context.script == null && others.areAllDone()) {
            end(End.ALL_DONE);
            return true;
        }
        if (sidelined != null && sidelined.areAllThatWork() && context.tells()) {
            end(End.LINGERED);
            return true;
        }
        return suspects && leaveIfOnlySuspectsWork();
    }

    private boolean leaveIfOnlySuspectsWork() {
        PidSet suspected = effects.suspected();
        if (context.tells()
                && context.suspicion.applies(suspected)
                && context.suspicion.areOthersDone(suspected, others)) {
            end(End.LINGERED);
            return true;
        }
        return false;
    }

    private void noteSuspects() {
        suspects = !effects.suspected().isEmpty();
    }

    private void noteSidelined() {
        if (sidelined != null) {
            sidelined.update();
        }
    }

    /** Other processes are suspected than before, or the floor has fallen. */
    void settleAnew() {
        timer.followFloorDown();
        noteSuspects();
        if (context.suspicion.applies(effects.suspected()) && !(afterwards.hasBegun() && leaveIfUnneeded())) {
            settle();
        }
    }

    /** No timer runs from now on. The process still catches up when it is far behind, or has heard a quorum. */
    void hold() {
        timer.hold(!isDormant);
    }

    /** The current round gets a whole timeout from now on. What it has sent may be lost, and is sent again. */
    void release() {
        timer.release();
        if (!isDormant && timer.wasInterrupted()) {
            context.counters.repeated++;
            outbound.transmit(effects, afterwards.progress(current));
        }
        endDormancy();
        settle();
    }

    private void open() {
        timer.opened();
        if (pace != null || isCalled || hasTakenTooLong() || waits() && current + 1 >= context.policy.repeat()) {
            openUnderPace();
        }
        if (later != null) {
            later.open(current, inbox);
        }
        afterwards.open(current, others.target());
        if (!afterwards.isQuiet() && !isDormant) {
            send(current >= others.target() || sendsWhenBehind());
        }
        if (pacing != null) {
            pacing.opened();
        }
    }

    private void openUnderPace() {
        boolean hadFallenBack = hasFallenBack();
        if (pace().open(
                        current,
                        isCalled || hasTakenTooLong(),
                        timer.attempt().firstTimeout(),
                        effects.suspected(),
                        now)) {
            // rounds that close too early never time out, so each block counts as a timeout
            timing.ranOut(kind);
        }
        if (pace.hasFallenBack() && !hadFallenBack) {
            outbound.fallBack();
            help.report(RuntimeRule.FALLBACK);
        }
    }

    private boolean sendsWhenBehind() {
        return context.isSwift && current + SwiftPacer.LAG >= goal()
                || waits()
                || isSynchronous()
                || context.synchroniser != null;
    }

    /** The round up to which the process catches up at once. */
    private int goal() {
        if (isTimed()) {
            return pace.goal();
        }
        return timer.leastWait() == 0 ? others.target() : swift == null ? 0 : swift.goal();
    }

    private void send(boolean toOthers) {
        int round = current;
        SentMessageArchive archive = pace == null ? null : pace.archive();
        if (archive != null) {
            outbound.offerOldest(round, archive);
        }
        Outgoing<Object> out = outbound.next(round);
        running = SEND;
        sendChecked(round, out);
        running = ENOUGH;
        outbound.saySilenceTo(context.silence.owedBy(host, kind, out, announce));
        running = NONE;
        Object own = outbound.own();
        if (own != null && (context.script == null || context.script.hearsItself(round))) {
            inbox.put(context.self.index(), own);
        }
        if (toOthers && (sidelined == null || !sidelined.coordinate())) {
            outbound.transmit(effects, afterwards.progress(round));
            if (announce && context.n > 1 && (isSynchronous() || isUnheardBySome())) {
                effects.presence(round, afterwards.progress(round));
            }
        }
    }

    private boolean isUnheardBySome() {
        return context.synchroniser == null && outbound.omitsSome();
    }

    /** Closes rounds as long as there is reason to, then sees that a timer is set for the one that stays open. */
    private void settle() {
        int left = context.policy.leap();
        int quickLeft = context.quick;
        while (status == Status.RUNNING && !isDormant) {
            Cause cause = reasonToClose();
            if (cause == Cause.ENOUGH && rests()) {
                cause = reasonToEndRest();
            }
            boolean isInVain = cause == null && suspects && waitsInVain();
            if (cause == null && !isInVain && (sidelined == null || !sidelined.holdUp(inbox))) {
                break;
            }
            if (left-- == 0 || (cause == Cause.ENOUGH || isEarly(cause)) && quickLeft-- == 0) {
                context.counters.throttled++;
                break;
            }
            if (isInVain) {
                context.hastened++;
                if (!effects.buried().isEmpty()) {
                    help.report(RuntimeRule.FLOW_CONTROL);
                }
            }
            if (cause == null) {
                quickLeft = context.quick;
            }
            close(cause == null ? Cause.ENOUGH : cause);
            if (status == Status.RUNNING) {
                open();
            }
        }
        if (status == Status.RUNNING && !timer.isSet() && !isDormant) {
            timer.arm();
        }
        timer.setAlarm();
        assertSettled();
    }

    /** What holds between two events. */
    private void assertSettled() {
        assert running == NONE : "the author's " + METHODS.get(running) + " has not returned";
        assert kind == order.place(current) : "round " + current + " is not at place " + kind;
        if (status == Status.RUNNING && isDormant) {
            assert timer.isHeld() : "a dormant process may time out";
            assert !outbound.has(current) : "a dormant process has sent";
        } else if (status == Status.RUNNING) {
            assert timer.isSet() : "round " + current + " waits without a timer";
            assert afterwards.hasBegun() || !afterwards.isQuiet() : "a process is quiet without a result";
        }
    }

    /** Whether a synchroniser closes the round before its timeout. */
    private boolean isEarly(Cause cause) {
        return cause == Cause.TIMEOUT && !timer.isOverdue() && context.synchroniser != null;
    }

    /** The timeout of this round. The policy is asked once, as it may draw a random number. */
    long timeout() {
        if (!timer.isSet()) {
            timer.arm();
        }
        return timer.timeout();
    }

    private Cause reasonToClose() {
        if (afterwards.isQuiet()) {
            return null;
        }
        running = ENOUGH;
        boolean allowed = context.sufficiency.isAllowed(host, inbox) && (pace == null || pace.mayLeave(current));
        boolean enough = allowed && !isTimed() && context.sufficiency.endsQuickRound(host, kind, inbox);
        running = NONE;
        if (enough) {
            return context.synchroniser == null || pacing.closes(true) ? Cause.ENOUGH : null;
        }
        if (!allowed || context.script != null) {
            return null;
        }
        boolean lags = current < others.target();
        if (pace != null) {
            return reasonUnderPace(lags);
        }
        return reasonOfQuickRound(lags);
    }

    /** Whether the round {@linkplain IdlePhases ends an idle phase}, and so stays open although it has heard enough. */
    private boolean rests() {
        return idlePhases.isRestDue() && endsPhase() && context.silence.hastensPhases() && !hasExchangedMessage();
    }

    private Cause reasonToEndRest() {
        if (timer.isOverdue()) {
            return Cause.TIMEOUT;
        }
        return others.highest() > current ? Cause.CATCH_UP : null;
    }

    private boolean endsPhase() {
        return kind + 1 == order.size();
    }

    /** Whether the current round has a message for another process, or from one. In a group of one, any message counts. */
    private boolean hasExchangedMessage() {
        int own = context.n > 1 && inbox.messages().has(context.self.index()) ? 1 : 0;
        return inbox.messages().size() > own || outbound.hasMessageForOthers();
    }

    private Cause reasonUnderPace(boolean lags) {
        if (pace.isTimed() ? pace.isOvertaken(now) : lags && pace.isTimed(others.target())) {
            return Cause.CATCH_UP;
        } else if (pace.isComplete(inbox::has, now) && (lags || !pace.isResting() || hasEnough())) {
            return Cause.ENOUGH;
        } else if (pace.isTimed()) {
            return timer.isOverdue() ? Cause.TIMEOUT : null;
        }
        return reasonOfQuickRound(lags);
    }

    private boolean hasEnough() {
        running = ENOUGH;
        boolean enough = context.sufficiency.isEnough(host, inbox);
        running = NONE;
        return enough;
    }

    private Cause reasonOfQuickRound(boolean lags) {
        return lags || timer.isOverdue() || pacing != null ? reasonWithoutEnough(lags) : null;
    }

    private Cause reasonWithoutEnough(boolean lags) {
        if (lags && timer.isHeld() && inbox.size() >= others.quorum()) {
            // no timer would end its wait for the rest, and the others may need it in their round
            return Cause.CATCH_UP;
        }
        if (lags && pacing == null && context.isSwift) {
            pacing = new SynchroniserAdapter(this, this::newSwiftPacer);
        }
        boolean closes = pacing == null ? lags || timer.isOverdue() : pacing.closes(false);
        return !closes ? null : lags ? Cause.CATCH_UP : Cause.TIMEOUT;
    }

    private SwiftPacer newSwiftPacer(Synchroniser.Progress progress) {
        swift = new SwiftPacer(progress, timer::leastWait);
        return swift;
    }

    /** Whether the round may close since it waits only for suspected processes. */
    private boolean waitsInVain() {
        PidSet suspected = effects.suspected();
        SuspicionPolicy suspicion = context.suspicion;
        if (!suspicion.applies(suspected) || current >= suspicion.horizon || afterwards.isQuiet()) {
            return false;
        }
        return suspicion.awaitsOnlySuspects(suspected, others, inbox, current)
                || suspicion.isIdle(suspected, inbox, outbound) && isCoordinatorIn(suspected);
    }

    boolean isCoordinatorIn(PidSet members) {
        int index = coordinator();
        return index != TimeoutFloor.NOBODY && members.contains(index);
    }

    private int coordinator() {
        running = ENOUGH;
        int index = coordinators.find(current, inbox);
        running = NONE;
        return index;
    }

    private void close(Cause cause) {
        int round = current;
        running = UPDATE;
        context.updates.update(host, kind, inbox.messages());
        checkState();
        running = NONE;
        current = round + 1;
        announce = cause == Cause.TIMEOUT;
        boolean measures = Silence.measuresDelay(cause, inbox);
        if (measures
                && !announce
                && !isTimed()
                && teachesPolicy()
                && (cause == Cause.ENOUGH || learnsFromCatchingUp())) {
            timing.observe(round, kind, now);
        }
        // a timeout alone may come from a dead process, but then the others would not have gone on without this one
        if (measures && (timer.isSet() || (timer.isOverdue() && others.target() - round > SwiftPacer.LAG))) {
            timer.noteWait(cause);
        }
        idlePhases.roundClosed(cause, hasExchangedMessage(), endsPhase());
        kind = endsPhase() ? order.opening() : kind + 1;
        context.closed[cause.ordinal()]++;
        context.heardOf[inbox.size()]++;
        effects.roundClosed(round, cause);
        effects.persist(round + 1);
        inbox.clear();
        if (!afterwards.hasBegun()) {
            readOutput(round);
        }
    }

    private void sendChecked(int round, Outgoing<Object> out) {
        host.send(out);
        Object checked = null;
        for (int q = 0; context.messageCheck != null && q < context.n; q++) {
            Object message = out.to(q);
            if (message != null && message != checked) {
                context.messageCheck.accept(message, round);
                checked = message;
            }
        }
    }

    private void checkState() {
        if (context.stateCheck != null) {
            context.stateCheck.accept(host.process());
        }
    }

    /** A round that swift closed contains its wait, which grows with the timeout. */
    private boolean learnsFromCatchingUp() {
        return !context.isSwift;
    }

    private void readOutput(int round) {
        running = OUTPUT;
        Optional<?> output = host.output();
        boolean present = output.isPresent();
        if (present && context.resultCheck != null) {
            context.resultCheck.accept(output.get());
        }
        if (present && sources != null) {
            context.sourcesCheck.accept(sources.get());
        }
        running = NONE;
        if (present) {
            if (sidelined != null) {
                sidelined.noteDuration(now - startedAt);
            }
            timer.decided();
            if (context.memory != null && !hasFallenBack()) {
                context.memory.decidedQuickly();
            }
            afterwards.begin(round, context.script == null ? others.lastWorking() : Integer.MAX_VALUE);
            if (mayOweAnnouncement(round)) {
                afterwards.stayAwakeUntil(round + (kind < order.opening() ? order.opening() : order.size()) - kind);
            }
            effects.output(round, output.get());
            leaveIfUnneeded();
        }
    }

    /**
     * Whether the others may be waiting in silence for the rest of the phase in which this process has just decided.
     * After a broadcast they have had the same chance to decide.
     */
    private boolean mayOweAnnouncement(int round) {
        return kind != order.opening() && !outbound.wasBroadcast(round);
    }

    void fail(Throwable cause) {
        effects.failed(
                running == NONE
                        ? ProcessFailure.ofPolicy(context, current, cause)
                        : ProcessFailure.of(context, METHODS.get(running), current, cause));
        end(End.FAILED);
    }

    void end(End reason) {
        status = Status.ENDED;
        effects.ended(reason);
    }
}
