package dev.earshot.runtime.member;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RoundMachine;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * One process of a group with all its instances. Its driver gives it events with their times, wakes it at
 * {@link #nextTick}, and carries its batches. It is not thread-safe. Its {@linkplain Builder ports} are all that
 * differs between a deployment, a group in one JVM and a simulation.
 *
 * <p>Each instance number is used once. After a crash a process {@linkplain #recover recovers} from its journal, or it
 * {@linkplain #restart restarts} and takes part only in later instances.
 *
 * <p>The process knows only its own state, its own inputs, and what it was sent. Messages and results wait until
 * {@link #flush}, which keeps the state first. A while after its result the process tells the others that it is done,
 * unless the instance is {@link #over} by then.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class MemberMachine<P extends RoundProcess<?, ?>> {
    private final ProcessContext<P> context;
    private final LiveInstances<P> live;
    private final MessageRouter<P> router;
    private final Turn<P> turn;
    private final MemberOutbox outbox;
    private final Outcomes<P> outcomes;

    private final Deadlines<P> deadlines = new Deadlines<>();
    private final Lingering<P> done = new Lingering<>();
    private final MemberInterceptor<P> environment;
    private final int timersPerTick;

    /** Null if the driver says whom to {@link #suspect}. */
    private Heartbeats heartbeats;

    private boolean up = true;
    /** Since when the instances have not seen who is suspected. */
    private long reconsiderAt = Long.MAX_VALUE;
    /** Whether the process has regained a majority since then. */
    private boolean reconnected;

    /**
     * The ports and limits of a machine. A machine has simulated faults only after {@link #faults}, {@link #syncTime}
     * or {@link #overseen}.
     *
     * @param <P> the processes
     */
    public static final class Builder<P extends RoundProcess<?, ?>> {
        private final ProcessContext<P> context;
        private final Transport transport;
        private int mostLive = Integer.MAX_VALUE;
        private int archived = 1 << 12;
        private int timersPerTick = Integer.MAX_VALUE;
        private boolean retains;
        private long seed;
        private Journal<? super P> journal = Journal.none();
        private Joining<P> joining = Joining.whenTold();
        /** From the time of a result to that of its notice. */
        private LongUnaryOperator noticeDue = now -> now + 1_000_000;

        private Faults.Sender faults;
        private LongSupplier syncNanos;
        private boolean overseen;
        private ResultStore results;

        private Builder(ProcessContext<P> context, Transport transport) {
            this.context = context;
            this.transport = transport;
        }

        /**
         * Bounds the memory. By default there is no limit on live instances, and 4,096 results are archived.
         *
         * @param mostLive the number of live instances at which lingering ones leave, oldest first
         * @param archived the number of past results that are retained for latecomers
         */
        public Builder<P> limits(int mostLive, int archived) {
            this.mostLive = mostLive;
            this.archived = archived;
            return this;
        }

        /**
         * A tick handles at most this many expired timers, the oldest first; by default all. If some remain,
         * {@link MemberMachine#nextTick} stays in the past. An overloaded driver can then deliver messages in between.
         */
        public Builder<P> timersPerTick(int count) {
            if (count < 1) {
                throw new IllegalArgumentException(count + " timers per tick; at least 1 is needed");
            }
            timersPerTick = count;
            return this;
        }

        /**
         * Retains each result, beyond the archive's limit, until its instance is {@linkplain MemberMachine#over over}
         * or abandoned. The driver must call one of the two for every instance.
         */
        public Builder<P> retainUntilOver() {
            retains = true;
            return this;
        }

        /** The seed of all coin tosses; 0 by default. */
        public Builder<P> seed(long coins) {
            seed = coins;
            return this;
        }

        /** Where the state is stored; nowhere by default. */
        public Builder<P> journal(Journal<? super P> store) {
            journal = Objects.requireNonNull(store, "journal");
            return this;
        }

        /**
         * Archives the results in this store, which the journal may share.
         *
         * @hidden
         */
        @Internal
        public Builder<P> results(ResultStore store) {
            results = store;
            return this;
        }

        /** Which instances the process joins when it hears of them; none by default. */
        public Builder<P> joining(Joining<P> rule) {
            joining = Objects.requireNonNull(rule, "joining");
            return this;
        }

        /** The notice that the process is done follows each result after this time; a millisecond by default. */
        public Builder<P> noticesAfter(long nanos) {
            noticeDue = now -> now + nanos;
            return this;
        }

        /** Notices are sent at multiples of this time, so that they share frames. */
        public Builder<P> noticesEvery(long nanos) {
            noticeDue = now -> now + nanos - Math.floorMod(now, nanos);
            return this;
        }

        /** Injects these faults, and allows {@linkplain MemberMachine#pause pauses}. */
        public Builder<P> faults(Faults.Sender injected) {
            faults = Objects.requireNonNull(injected, "faults");
            return this;
        }

        /**
         * Simulates a disk. A {@linkplain MemberMachine#flush flush} with something to store takes a time that is drawn
         * when it begins, in nanoseconds, and a tick completes it. The process handles nothing meanwhile, and a crash
         * loses what was to be stored.
         */
        public Builder<P> syncTime(LongSupplier nanos) {
            syncNanos = Objects.requireNonNull(nanos, "nanos");
            return this;
        }

        /**
         * For a driver that sees the whole group, starts instances in rising order and says when they are
         * {@linkplain MemberMachine#over over}. Each start first {@linkplain MemberMachine#bar bars} the numbers below
         * it. The network loses, uncounted, each message that says that its sender has left an instance.
         */
        public Builder<P> overseen() {
            overseen = true;
            return this;
        }

        /** A process without instances. */
        public MemberMachine<P> build() {
            return new MemberMachine<>(this);
        }

        private PastResults archive() {
            if (results != null) {
                return results;
            }
            return overseen ? new PastResults.ByNumber(archived) : new ResultStore(archived);
        }

        private MemberInterceptor<P> environment() {
            if (faults == null && syncNanos == null && !overseen) {
                return new MemberInterceptor<>() {};
            }
            return new FaultInjector<>(
                    faults == null ? Faults.seeded(0).from(context.self(), context.n()) : faults,
                    context,
                    syncNanos,
                    overseen);
        }
    }

    /** Begins to build the machine of a process whose messages the transport carries. */
    public static <P extends RoundProcess<?, ?>> Builder<P> builder(ProcessContext<P> context, Transport transport) {
        return new Builder<>(context, transport);
    }

    private MemberMachine(Builder<P> ports) {
        this.context = ports.context;
        this.environment = ports.environment();
        this.timersPerTick = ports.timersPerTick;
        this.outbox = new MemberOutbox(context.n(), environment, ports.transport);
        this.outcomes = new Outcomes<>(self(), context::copyOfResult);
        this.turn = new Turn<>(context, environment, outbox, deadlines, done, outcomes, ports.journal, ports.noticeDue);
        this.live = new LiveInstances<>(
                context, ports.mostLive, ports.archive(), ports.retains, ports.seed, turn, deadlines, done, outcomes);
        Joining<P> joining = ports.joining;
        this.router = new MessageRouter<>(
                context,
                ports.mostLive,
                environment,
                live,
                turn,
                outbox,
                number -> joining.heardOf(this, number, turn.now()));
    }

    /** Starts an instance with the input of this process. The number must not be {@linkplain #hasUsed used}. */
    public void start(long number, Object input, Instance<P> instance, long now) {
        turn.at(now);
        if (up) {
            environment.start(this, number, input, instance, now);
        } else {
            neverStarted(instance, End.DOWN);
        }
    }

    void neverStarted(Instance<P> instance, End reason) {
        live.neverStarted(instance, reason);
    }

    void begin(long number, Object input, Instance<P> instance) {
        if (turn.sidelining != null) {
            turn.sidelining.starting(number, turn.silent(), live.recovery.isCutOff(), turn.clock(), turn.now());
        }
        if (live.begin(number, input, instance)) {
            router.handOver(number, number);
        }
    }

    /**
     * Resumes where the journal ends. Call this first. Live instances tell their results again.
     *
     * @param instances gives the receiver of each live instance's outcome
     */
    public void recover(Recovered kept, LongFunction<Instance<P>> instances, long now) {
        turn.at(now);
        live.recover(kept, instances);
    }

    /** Handles a batch, whose sender is then not taken for silent. The transport vouches for that sender. */
    public void receive(int from, Batch batch, long now) {
        turn.at(now);
        if (up) {
            turn.heard(from, batch);
            // with heartbeats, a message counts only after its delay
            if (heartbeats == null && turn.silent().contains(from)) {
                suspect(turn.silent().without(Pid.of(from)), now);
            }
            if (turn.buried().contains(from)) {
                // it may have restarted under other rules, and then sends no more reports
                suspectIfBuried(Pid.of(from));
            }
            environment.receive(this, from, batch, now);
        }
        outbox.reuse(batch);
    }

    void handle(int from, PaceReport report) {
        if (from >= 0 && from < context.n() && from != self()) {
            live.recovery.received(from, report);
            suspectIfBuried(Pid.of(from));

            if (turn.sidelining != null) {
                turn.sidelining.received(from, report, turn.clock());
            }
        }
    }

    /** A member that answers later than any timeout is as good as crashed, and would cost the others more than that. */
    private void suspectIfBuried(Pid member) {
        boolean isBuried = live.recovery.isBuried(member.index());
        if (isBuried && !turn.buried().contains(member)) {
            turn.suspect(turn.silent(), turn.buried().with(member));
            reconsiderAt = Math.min(reconsiderAt, turn.now());
        } else if (!isBuried && turn.buried().contains(member)) {
            turn.suspect(turn.silent(), turn.buried().without(member));
        }
    }

    void handle(int from, byte kind, long number, int round, Object payload) {
        if (heartbeats != null) {
            heartbeats.heard(from, turn.now());
            suspectByHeartbeats();
        }
        router.handle(from, kind, number, round, payload);
    }

    /**
     * Says which processes have long been silent. Rounds stop waiting for them, if the algorithm allows any heard-of
     * sets. A process stays suspected until the next call, a batch from it, or a crash here. A wrong suspicion, or one that the others do not share, costs time,
     * never safety. A process that was cut off by its suspicions, and no longer is, begins its back-off anew.
     * Running instances notice at the next {@link #tick}.
     */
    public void suspect(PidSet silent, long now) {
        turn.at(now);
        if (up && !silent.equals(turn.silent())) {
            if (silent.bound() > context.n() || silent.contains(self())) {
                throw new IllegalArgumentException(context.self() + " cannot suspect " + silent
                        + "; it suspects only others of p0..p" + (context.n() - 1));
            }
            boolean back = context.isCutOff(turn.silent()) && !context.isCutOff(silent);
            turn.suspect(silent, turn.buried());
            if (live.size() > 0 && (back || !silent.isEmpty())) {
                reconnected |= back;
                reconsiderAt = Math.min(reconsiderAt, now);
            }
        }
    }

    /** From now on the process sends these heartbeats, and suspects as their detector says. With null it suspects nobody. */
    public void suspectBy(Heartbeats own, long now) {
        resumeHeartbeats(own);
        if (own != null && up) {
            own.begin(now);
        }
        suspect(PidSet.empty(), now);
    }

    /** The machine of a process that recovers takes over the heartbeats of the one that crashed. */
    public void resumeHeartbeats(Heartbeats own) {
        heartbeats = own;
        outbox.heartbeats = own;
    }

    /** The processes that it suspects for their silence. */
    public PidSet suspected() {
        return turn.silent();
    }

    private void suspectByHeartbeats() {
        if (!heartbeats.suspected().equals(turn.silent())) {
            suspect(heartbeats.suspected(), turn.now());
        }
    }

    /** Handles the starts, messages, timers and notices that are due. */
    public void tick(long now) {
        turn.at(now);
        environment.tick(this, now);
    }

    /** The time of the earliest timer that is due, or {@link Long#MAX_VALUE} if none is. */
    long dueTimer(long now) {
        return deadlines.isDue(now) ? deadlines.next() : Long.MAX_VALUE;
    }

    /** Handles the earliest timer, which must be due. */
    void expireTimer(long now) {
        live.timedOut(deadlines.expired(now));
    }

    void expireTimers(long now) {
        for (int left = timersPerTick; left > 0 && deadlines.isDue(now); left--) {
            expireTimer(now);
        }
    }

    /** Acts on new suspicions, and sends the heartbeats and notices that are due. */
    void endTick(long now) {
        if (heartbeats != null && up) {
            heartbeats.tick(now);
            suspectByHeartbeats();
        }
        if (reconsiderAt != Long.MAX_VALUE) {
            reconsiderAt = Long.MAX_VALUE;
            live.reconsider(reconnected);
            reconnected = false;
        }
        while (done.noticeDue() <= now) {
            turn.tellDone(done.nextNotice());
        }
    }

    /**
     * Pauses the process. Messages, timers and starts wait meanwhile.
     *
     * @throws IllegalStateException if the machine was built without {@linkplain Builder#faults faults}
     */
    public void pause(long nanos, long now) {
        turn.at(now);
        if (up) {
            environment.pause(nanos, now);
        }
    }

    /** The time of the next {@link #tick}, or {@link Long#MAX_VALUE}. */
    public long nextTick() {
        return environment.nextTick(heartbeats == null || !up ? nextDue() : Math.min(nextDue(), heartbeats.nextTick()));
    }

    /** The same, as if there were no heartbeats. */
    public long nextTickOfInstances() {
        return environment.nextTick(nextDue());
    }

    private long nextDue() {
        return Math.min(reconsiderAt, Math.min(deadlines.next(), done.noticeDue()));
    }

    /** The number of messages and outcomes that wait for {@link #flush}. */
    public int gathered() {
        return environment.isSyncing() ? 0 : environment.unsent() + outbox.gathered() + outcomes.size();
    }

    /** Keeps the state, then tells the outcomes, then sends the messages. */
    public void flush() {
        if (turn.sidelining != null && !environment.isSyncing()) {
            turn.sidelining.flushing(turn.clock());
        }
        environment.flush(this, turn.now());
    }

    boolean hasUnsynced() {
        return turn.hasUnsynced();
    }

    void syncAndRelease() {
        turn.sync();
        outcomes.tell();
        outbox.flush(turn.clock(), live.recovery, turn.sidelining);
    }

    /** The process stops at once and forgets everything, results that it has not told included. */
    public void crash() {
        up = false;
        turn.suspect(PidSet.empty(), PidSet.empty());
        reconsiderAt = Long.MAX_VALUE;
        reconnected = false;
        outcomes.loseResults();
        live.crash();
        context.forgetLateness();
        router.clear();
        environment.crash(this);
        outbox.clear();
        if (heartbeats != null) {
            heartbeats.crash();
        }
        outcomes.tell();
    }

    /** The process comes back, and takes part in instances with numbers above this one. */
    public void restart(long lastNumber) {
        if (!up) {
            up = true;
            bar(lastNumber);
        }
    }

    /** No instance up to this one starts here from now on. */
    public void bar(long lastNumber) {
        live.used().addUpTo(lastNumber);
        router.handOver(Long.MIN_VALUE, lastNumber);
    }

    /** No instance from first to last, inclusive, starts here from now on. */
    public void bar(long first, long last) {
        live.used().add(first, last);
        router.handOver(first, last);
    }

    /** Whether the instance has started here, or never will. */
    public boolean hasUsed(long number) {
        return live.used().contains(number);
    }

    /**
     * All numbers up to this one are {@linkplain #hasUsed used}.
     *
     * @hidden
     */
    @Internal
    public long usedUpTo() {
        return live.used().floor();
    }

    /**
     * Whether so many gaps lie above this number that further ones could soon close the lowest.
     *
     * @hidden
     */
    @Internal
    public boolean hasManyGapsAbove(long number) {
        return live.used().hasManyGapsAbove(number);
    }

    /**
     * Takes over another process's result of an instance that does not run here. Outputs must agree.
     *
     * @hidden
     */
    @Internal
    public void learn(long number, int from, Object result, Instance<P> instance, long now) {
        turn.at(now);
        live.adopt(number, result);
        outcomes.learned(instance, from, result);
        router.handOver(number, number);
    }

    /** The result of the instance, which may not be kept yet; null if none is known. */
    public Object result(long number) {
        return live.result(number);
    }

    /** All results that are known, by instance. */
    public SortedMap<Long, Object> results() {
        return live.results();
    }

    /**
     * The archived results. The caller must not change them.
     *
     * @hidden
     */
    @Internal
    public ResultStore pastResults() {
        return live.pastResults();
    }

    /**
     * A copy of the results of those wanted instances that are still live.
     *
     * @hidden
     */
    @Internal
    public NavigableMap<Long, Object> liveResults(LongPredicate wanted) {
        return live.liveResults(wanted);
    }

    /** Whether the instance has no result here, and some other process has left it for good. */
    public boolean isDeserted(long number) {
        LiveInstance<P> it = live.get(number);
        return it != null && it.result == null && !it.gone.isEmpty();
    }

    /**
     * Whether the instance is {@linkplain #isDeserted deserted} by this peer.
     *
     * @hidden
     */
    @Internal
    public boolean isDesertedBy(long number, int peer) {
        return isDeserted(number) && live.get(number).gone.contains(peer);
    }

    /** The machine of a live instance. The caller must not change it. */
    public Optional<RoundMachine<P>> machine(long number) {
        return Optional.ofNullable(live.get(number)).map(it -> it.machine);
    }

    /** Stops an instance without a notice to the others. */
    public void abandon(long number) {
        live.abandon(number);
        environment.abandon(this, number);
    }

    /**
     * Ends an instance that no process needs any more. The caller must see the whole group. This also works during a
     * pause.
     */
    public void over(long number) {
        live.over(number);
    }

    /**
     * Tells an {@linkplain Builder#overseen overseen} process that the numbers of instances need not be consecutive.
     * Otherwise a result may displace a recent one from the archive.
     *
     * @hidden
     */
    @Internal
    public void allowGaps() {
        live.allowGaps();
    }

    /** The number of messages that wait here: delayed ones, early ones, and those that came in a pause. */
    public int held() {
        return environment.held() + router.waiting();
    }

    /** The number of instances that take up memory here. */
    public int live() {
        return live.size();
    }

    /** The index of the process. */
    public int self() {
        return context.self().index();
    }

    /** The highest number that is used here. */
    public long lastStarted() {
        return live.used().highest();
    }

    /** Whether it has not crashed, or has come back. */
    public boolean isUp() {
        return up;
    }

    /** The counts of unused messages and timers, over all instances. */
    public Counters.Counts counts() {
        return context.counts();
    }

    /** How many messages it has sent so far, of any kind, lost ones included. */
    public long posted() {
        return outbox.posted();
    }

    /** Messages of instances that had ended here, or were never joined. */
    public long unclaimed() {
        return router.unclaimed();
    }
}
