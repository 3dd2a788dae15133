package dev.earshot.runtime.core;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.runtime.progress.NetworkMemory;
import dev.earshot.runtime.progress.ProgressRules;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.progress.TimedPhaseSchedule;
import dev.earshot.runtime.sideline.ConsensusOnInputs;
import dev.earshot.runtime.sideline.Sidelining;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.values.ValueCopier;
import dev.earshot.specs.lockstep.MessageTypes;
import dev.earshot.specs.lockstep.OrderedUpdates;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.ObjIntConsumer;

/**
 * One process in a group: what its instances of an algorithm share. Not thread-safe, nor are its machines.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public final class ProcessContext<P extends RoundProcess<?, ?>> {
    final Protocol<P> protocol;
    final int n;
    final Pid self;
    final RoundPolicy policy;
    final Coordinators coordinators;
    final MessageTypes types;
    final OrderedUpdates<P> updates;
    final Timeouts timeouts;
    /** Whether the policy may be asked about timers that have not run out. A user's policy may count the questions. */
    final boolean mayProbePolicy;
    /** The longest timeout that the policy has given so far. */
    long longestTimeout;
    /** What the timeout policy knows of the process, and where measures go. */
    final ModelContext model;
    /** Whether a study measures the run. */
    final boolean isMeasured;

    final Counters counters = new Counters();
    /** How many rounds were closed, by cause and by the size of the heard-of set. */
    final long[] closed = new long[Cause.values().length];

    final long[] heardOf;
    /** What must hold before a round closes; null if the algorithm does not wait. */
    final LocalClaim<P> enforced;
    /** A process that never runs, from which a reused one's fields are reset. */
    final P pristine;
    /**
     * So many rounds in a row may see enough without a further event: those whose messages came early, and after each
     * of them the others of a phase, which may need none. An algorithm that never waits for anything is held at its
     * timeouts.
     */
    final int quick;
    /** The script of the process; null unless this is a replay. */
    final Script script;

    final Sufficiency<P> sufficiency;
    final Silence silence;
    final LiveSets liveSets;
    final SuspicionPolicy suspicion;
    /** Null unless the rule {@code sideline} is on. */
    Sidelining sidelining;
    /** How many rounds were closed on suspicion. */
    long hastened;
    /** The index of the coordinator that was asked for last. */
    int named;

    /** Null if the rule for catching up closes rounds. */
    final Synchroniser synchroniser;

    final boolean isSwift;
    final ProgressRules regime;
    /** Null unless instances fall back to timed rounds. */
    final TimedPhaseSchedule blocks;

    /** Null unless instances share what their timed rounds learn. */
    final NetworkMemory memory;

    private final boolean hasFlowControl;

    /** What the timeout policy threw outside any instance, which fails the next one; or null. */
    RefusedException failure;

    /** Each throws for what cannot be written as bytes; null if nothing is written, or all can be. */
    Consumer<P> stateCheck;

    Consumer<Object> resultCheck;
    Consumer<PidSet> sourcesCheck;
    ObjIntConsumer<Object> messageCheck;

    private final Context site;
    private LongToIntFunction firstCoordinators = instance -> 0;

    private ProcessContext(Protocol<P> protocol, int n, Pid self, RoundPolicy policy, Script script, Context site) {
        this.site = site;
        this.model = ModelContext.of(site);
        this.isMeasured = model.meter() != null;
        this.protocol = protocol;
        this.n = n;
        this.heardOf = new long[n + 1];
        this.self = self;
        this.policy = policy;
        this.coordinators = script == null ? noted(turns(n)) : script.coordinators();
        this.types = new MessageTypes(protocol);
        this.updates = new OrderedUpdates<>(protocol);
        this.timeouts = timeouts(policy.timeouts(), site, protocol.rounds().size());
        this.enforced = protocol.spec().enforced().map(Spec.Enforced::claim).orElse(null);
        this.pristine = protocol.make();
        this.quick = (policy.ahead() + 1) * protocol.rounds().size();
        this.script = script;
        this.synchroniser = script == null && policy.synchroniser().isPresent()
                ? Objects.requireNonNull(
                        policy.synchroniser().get().apply(ModelContext.of(site).as(ModelContext.Role.SYNCHRONISER)),
                        "the synchroniser")
                : null;
        this.isSwift = synchroniser == null && policy.catchUp().equals(CatchUp.swift());
        this.regime = script == null ? ProgressRules.of(protocol, n, policy) : ProgressRules.scripted(n);
        this.blocks = regime.timing() == ProgressRules.Timing.AS_FALLBACK ? TimedPhaseSchedule.of(protocol, n) : null;
        this.memory = blocks != null && regime.has(RuntimeRule.MEMORY) ? new NetworkMemory() : null;
        this.hasFlowControl = regime.hasFlowControl(policy);
        this.mayProbePolicy = timeouts.getClass().getPackageName().equals(Timeouts.class.getPackageName());
        this.silence = new Silence(this);
        this.sufficiency = new Sufficiency<>(this);
        this.liveSets = new LiveSets(protocol, n);
        this.suspicion = new SuspicionPolicy(this);
        this.sidelining = SidelinedMembers.isOnIn(this) ? newSidelining() : null;
    }

    /**
     * The context of the process in a group of n.
     *
     * @throws RefusedException if the algorithm cannot be run like this
     */
    public static <P extends RoundProcess<?, ?>> ProcessContext<P> of(
            Protocol<P> protocol, int n, Pid self, RoundPolicy policy) {
        return of(protocol, n, self, policy, null);
    }

    /**
     * The context of a process that follows a script.
     *
     * @throws RefusedException if the algorithm cannot be run like this
     */
    public static <P extends RoundProcess<?, ?>> ProcessContext<P> of(
            Protocol<P> protocol, int n, Pid self, RoundPolicy policy, Script script) {
        return of(protocol, ModelContext.alone(0, self, n), policy, script);
    }

    /**
     * The context of a process whose policies get this clock and these random numbers.
     *
     * @hidden
     */
    @Internal
    public static <P extends RoundProcess<?, ?>> ProcessContext<P> of(
            Protocol<P> protocol, Context site, RoundPolicy policy) {
        return of(protocol, site, policy, null);
    }

    private static <P extends RoundProcess<?, ?>> ProcessContext<P> of(
            Protocol<P> protocol, Context site, RoundPolicy policy, Script script) {
        int n = site.n();
        Pid self = site.process();
        check(protocol, n, policy);
        if (self.index() >= n) {
            throw new RefusedException(self + " in a group of " + n + "; its processes are p0..p" + (n - 1));
        }
        return new ProcessContext<>(protocol, n, self, policy, script, site);
    }

    /**
     * What the models of the process know of the run.
     *
     * @hidden
     */
    @Internal
    public Context site() {
        return site;
    }

    /**
     * Whether the algorithm can be run like this.
     *
     * @throws RefusedException if not, saying why
     */
    public static void check(Protocol<?> protocol, int n, RoundPolicy policy) {
        if (n < 1) {
            throw new RefusedException("a group of n = " + n + " processes; n >= 1");
        }
        protocol.brokenConstraint(n).ifPresent(constraint -> {
            throw new RefusedException(protocol.name() + " cannot run in this group: " + constraint);
        });
        if (protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS && !policy.synchronousAcknowledged()) {
            throw new RefusedException(protocol.name() + " is synchronous: it assumes \""
                    + protocol.spec().assumptions().get(0).name()
                    + "\" in every round, so a late message can make its result wrong;"
                    + " to run it anyway, use RoundPolicy.acknowledgingSynchrony");
        }
    }

    /** The timeouts of the policy, which may be a user's; its exceptions are not blamed on the algorithm. */
    private static Timeouts timeouts(TimeoutPolicy policy, Context process, int roundsPerPhase) {
        Timeouts timeouts;
        try {
            timeouts = policy.forProcess(process, roundsPerPhase);
        } catch (RefusedException explained) {
            throw explained;
        } catch (Throwable thrown) {
            throw new RefusedException("the timeout policy " + policy.getClass().getName() + " threw "
                    + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown)
                    + LinkageErrorAdvice.advice(thrown)
                    + " when it was asked for the timeouts of a process");
        }
        if (timeouts == null) {
            throw new RefusedException("the timeout policy " + policy.getClass().getName()
                    + " returns null instead of the timeouts of a process");
        }
        return timeouts;
    }

    /** A machine for one instance. */
    public RoundMachine<P> machine(Effects effects) {
        return new RoundMachine<>(this, effects, null);
    }

    /** A machine for one instance that is observed. */
    public RoundMachine<P> machine(Effects effects, RunObserver<? super P> observer) {
        return ObservedEffects.machine(this, effects, observer);
    }

    /** The algorithm. */
    public Protocol<P> protocol() {
        return protocol;
    }

    /** The number of processes. */
    public int n() {
        return n;
    }

    /** The process. */
    public Pid self() {
        return self;
    }

    /**
     * A result as a user gets it. The user may change it, while the original is stored and told to others.
     *
     * @hidden
     */
    @Internal
    public Object copyOfResult(Object result) {
        return ValueCopier.copyOfResult(result, pristine);
    }

    /**
     * Checks each state at the end of its step. States are written later, together with those of other instances, where
     * a failure would stop them all.
     */
    public void checkStates(Consumer<P> check) {
        stateCheck = check;
    }

    /** Checks each output when it is read, for the same reason. */
    public void checkResults(Consumer<Object> check) {
        resultCheck = check;
    }

    /** Checks for each output the processes that it may depend on, as far as this one can tell. */
    public void checkSources(Consumer<PidSet> check) {
        sourcesCheck = check;
    }

    /** Checks each message, with its round, when it is made. */
    public void checkMessages(ObjIntConsumer<Object> check) {
        messageCheck = check;
    }

    /** Gives the index of the first coordinator of each instance. All processes must have the same, so only a simulation may call this. */
    public void coordinateFrom(LongToIntFunction byInstance) {
        firstCoordinators = byInstance;
    }

    /** The index of the process with which the turns of this instance begin. */
    public int firstCoordinator(long instance) {
        return firstCoordinators.applyAsInt(instance);
    }

    /** How rounds are run. */
    public RoundPolicy policy() {
        return policy;
    }

    /** Whether an output may be {@linkplain Spec#allowTelling told} to a process that has none. */
    public boolean tells() {
        return regime.has(RuntimeRule.TELLING) && protocol.telling().isOn();
    }

    /**
     * The rules that are switched on.
     *
     * @hidden
     */
    @Internal
    public RuleSet rules() {
        return regime.switches();
    }

    /**
     * Whether the timeouts of its instances may be {@linkplain RoundMachine#holdTimeouts held}.
     *
     * @hidden
     */
    @Internal
    public boolean hasFlowControl() {
        return hasFlowControl;
    }

    /**
     * How the process agrees with the others on who is late; null unless the rule {@code sideline} is on.
     *
     * @hidden
     */
    @Internal
    public Sidelining sidelining() {
        return sidelining;
    }

    /**
     * Whether the rule {@code sideline} is on, and the claims of the algorithm allow it.
     *
     * @hidden
     */
    @Internal
    public boolean maySideline() {
        return sidelining != null && ConsensusOnInputs.isClaimedBy(protocol, n);
    }

    private Sidelining newSidelining() {
        return new Sidelining(n, self.index(), this::maySideline);
    }

    /**
     * The process has crashed, and no longer knows who is late.
     *
     * @hidden
     */
    @Internal
    public void forgetLateness() {
        sidelining = sidelining == null ? null : newSidelining();
    }

    /**
     * How many of the latest round states are needed to resume: a waiting algorithm repeats what it sent in earlier
     * ones.
     */
    public int statesToKeep() {
        return enforced == null ? 1 : policy.repeat();
    }

    /** Whether this process accepts such a message of a round. Silence is true whichever rules its receiver has. */
    boolean expects(NullMessage message) {
        return message == NullMessage.SILENCE || enforced != null || blocks != null || regime.announcesAlways();
    }

    /** Whether too few processes are left if this one suspects these others. */
    public boolean isCutOff(PidSet suspected) {
        return liveSets.isCutOff(suspected);
    }

    /** Which processes are enough. */
    public LiveSets liveSets() {
        return liveSets;
    }

    /** How many rounds were closed for this reason, over all instances. */
    public long closed(Cause cause) {
        return closed[cause.ordinal()];
    }

    /** How many of the rounds that count as {@link Cause#ENOUGH} were closed because of suspected processes. */
    public long closedOnSuspicion() {
        return hastened;
    }

    /** How many rounds were closed with a heard-of set of this size, from 0 to n. */
    public long closedWith(int size) {
        return heardOf[size];
    }

    /** The counts of unused messages and timers, over all instances. */
    public Counters.Counts counts() {
        return counters.counts();
    }

    /** The processes in turn, without a division for the first turn, where most instances stay. */
    private static Coordinators turns(int n) {
        Pid[] pids = new Pid[n];
        for (int p = 0; p < n; p++) {
            pids[p] = Pid.of(p);
        }
        return number -> pids[number >= 0 && number < n ? number : Math.floorMod(number, n)];
    }

    /** Notes each answer in {@link #named}, unless the process declares its coordinator. */
    private Coordinators noted(Coordinators turns) {
        if (CoordinatedProcess.class.isAssignableFrom(protocol.type())) {
            return turns;
        }
        return number -> {
            Pid coordinator = turns.of(number);
            named = coordinator.index();
            return coordinator;
        };
    }
}
