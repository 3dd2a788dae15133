package dev.earshot.runtime.member;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.Effects;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.core.SenderStatus;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/** Carries out the effects of the instance whose machine is running. */
final class Turn<P extends RoundProcess<?, ?>> implements Effects {
    private final int self;
    private final int n;
    private final LiveSets liveSets;
    private final MemberInterceptor<P> environment;
    private final ModelContext site;
    private final MemberOutbox outbox;
    /** Null unless late members are sidelined. */
    final MemberSidelining sidelining;

    private final Deadlines<P> deadlines;
    private final Lingering<P> done;
    private final Outcomes<P> outcomes;
    private final Journal<? super P> journal;
    private final LongUnaryOperator noticeDue;
    private final long[] heardAt;
    private LiveInstance<P> current;
    private long now;
    private long clock;
    private long lastResultAt = Long.MIN_VALUE;
    private boolean unsynced;
    /** The processes that have long not been heard. */
    private PidSet silent = PidSet.empty();
    /** Those whose queues are so long that no round can wait for them. */
    private PidSet buried = PidSet.empty();

    private PidSet suspected = PidSet.empty();

    /** @param noticeDue from the time of a result to that of its notice */
    Turn(
            ProcessContext<P> context,
            MemberInterceptor<P> environment,
            MemberOutbox outbox,
            Deadlines<P> deadlines,
            Lingering<P> done,
            Outcomes<P> outcomes,
            Journal<? super P> journal,
            LongUnaryOperator noticeDue) {
        this.self = context.self().index();
        this.n = context.n();
        this.liveSets = context.liveSets();
        this.heardAt = new long[n];
        Arrays.fill(heardAt, Long.MIN_VALUE);
        heardAt[self] = Long.MAX_VALUE;
        this.site = ModelContext.of(context.site());
        site.serves(() -> current == null ? 0 : current.number);
        this.environment = environment;
        this.outbox = outbox;
        this.sidelining = context.sidelining() == null ? null : new MemberSidelining(context, outbox);
        this.deadlines = deadlines;
        this.done = done;
        this.outcomes = outcomes;
        this.journal = journal;
        this.noticeDue = noticeDue;
    }

    /** Sets the current time. */
    void at(long time) {
        now = time;
        site.at(time);
        clock = environment.clock(time);
    }

    long now() {
        return now;
    }

    /** The time on the clock of the process, which may drift. */
    long clock() {
        return clock;
    }

    /** A batch has come. */
    void heard(int from, Batch batch) {
        if (from < 0 || from >= n || from == self) {
            return;
        }
        if (sidelining == null) {
            heardAt[from] = clock;
        } else if (!batch.isOnlyReport()) {
            heardAt[from] = clock;
            sidelining.heard(from);
        }
    }

    /** The latest time since which a quorum has been heard from, on the clock of the process. */
    long quorumHeardAt() {
        return Arrays.stream(heardAt).sorted().toArray()[n - liveSets.quorum(suspected)];
    }

    /** When an instance last got its result, on the clock of the process. */
    long lastResultAt() {
        return lastResultAt;
    }

    private void noteResult() {
        lastResultAt = clock;
    }

    /**
     * Gives the turn to the instance and returns its machine. All effects belong to this instance until the next call.
     */
    RoundMachine<P> of(LiveInstance<P> it) {
        current = it;
        return it.machine;
    }

    /** Whether the journal has got changes since its last sync. */
    boolean hasUnsynced() {
        return unsynced;
    }

    void sync() {
        journal.keep();
        unsynced = false;
    }

    void adopted(long number, Object result) {
        unsynced = true;
        journal.result(number, -1, result);
        journal.ended(number);
        toOthers(Batch.DONE, number, 0, null);
    }

    /** Tells the others that this process is done with the instance. */
    void tellDone(LiveInstance<P> it) {
        done.told(it);
        toOthers(Batch.DONE, it.number, 0, null);
    }

    private void toOthers(byte kind, long number, int round, Object payload) {
        for (int q = 0; q < n; q++) {
            if (q != self) {
                outbox.post(q, kind, number, round, payload, now);
            }
        }
    }

    PidSet silent() {
        return silent;
    }

    @Override
    public PidSet buried() {
        return buried;
    }

    /** Instances suspect the processes of both sets. */
    void suspect(PidSet silent, PidSet buried) {
        this.silent = silent;
        this.buried = buried;
        suspected = silent.or(buried);
    }

    @Override
    public PidSet suspected() {
        return suspected;
    }

    @Override
    public void send(int to, int round, SenderStatus progress, Object payload) {
        outbox.post(to, (byte) (Batch.ROUND + progress.ordinal()), current.number, round, payload, now);
    }

    @Override
    public void broadcast(int round, SenderStatus progress, Object payload) {
        toOthers((byte) (Batch.ROUND + progress.ordinal()), current.number, round, payload);
    }

    @Override
    public void presence(int round, SenderStatus progress) {
        toOthers((byte) (Batch.PRESENT + progress.ordinal()), current.number, round, null);
    }

    @Override
    public void setTimer(int round, long nanos) {
        current.timerRound = round;
        deadlines.set(current, now + environment.duration(nanos));
    }

    @Override
    public void persist(int round) {
        unsynced = true;
        journal.state(current.number, round, current.machine.process());
    }

    @Override
    public void roundClosed(int round, Cause cause) {}

    @Override
    public void output(int round, Object value) {
        noteResult();
        current.reported = true;
        current.result = value;
        unsynced = true;
        journal.result(current.number, round, value);
        outcomes.output(current.instance, round, value);
        done.add(current, noticeDue.applyAsLong(now));
        if (sidelining != null) {
            sidelining.decided(current.number, value, now);
        }
    }

    @Override
    public void learned(int from, Object value) {
        noteResult();
        current.reported = true;
        current.result = value;
        unsynced = true;
        journal.result(current.number, -1, value);
        outcomes.learned(current.instance, from, value);
        tellDone(current);
    }

    @Override
    public void failed(ProcessFailure failure) {
        if (current.reported) {
            outcomes.failedLater(current.instance, failure);
            return;
        }
        current.reported = true;
        outcomes.failed(current.instance, failure);
    }

    @Override
    public void ended(End reason) {
        if (reason == End.LINGERED) {
            // a silent process may hear this one, and be unable to ask it
            for (Pid q : silent) {
                outbox.post(q.index(), Batch.TOLD, current.number, 0, current.result, now);
            }
        }
        if (reason != End.CRASHED) {
            unsynced = true;
            journal.ended(current.number);
        }
    }
}
