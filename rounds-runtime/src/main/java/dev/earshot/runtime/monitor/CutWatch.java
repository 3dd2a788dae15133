package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.CoordinatorTurns;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.Ahead.Done;
import dev.earshot.runtime.monitor.Ahead.Failed;
import dev.earshot.runtime.monitor.RunRecord.Closed;
import dev.earshot.runtime.monitor.RunRecord.Result;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Watches the claims of an algorithm, including those about good phases, while one instance runs. It checks them on
 * lock-step cuts: the states of all running processes at the start of the same round. The cut of round r
 * is checked when every process that still runs has reached it. A process that has stopped, or never started, keeps
 * its last state, and a claim is reported only if it is false of states that occurred. A claim about outputs is also
 * checked on the results that were put out. All cuts have been checked when all have stopped; results that were told
 * are judged then.
 *
 * <p>The watch computes states and outputs in lock-step from the run's heard-of sets, and compares them with the actual
 * ones. A difference means that the code is not a function of its state, and counts as a violation. It costs about as
 * much as the run itself. Claims about the states of different processes hold of the run only as far as they do not
 * speak of real time: no two processes need have been in these states at one moment. Thread-safe. If the code of a
 * claim throws, the watch ends there, and later queries throw that exception.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class CutWatch<P extends RoundProcess<?, ?>> implements InstanceWatch<P> {
    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final Consumer<BrokenRun> onBroken;
    private final ClaimWatch<P> claims;
    private final CoordinatorTurns coordinators;

    private final FactFinder<P> facts;

    private final Ahead ahead;
    private final ToldResultsWatch told = new ToldResultsWatch();
    private final Map<RecordedCoins.Toss, Deque<Boolean>> tosses = new HashMap<>();

    private final RecordedCoins spare = RecordedCoins.seeded(0);
    private final List<RecordedCoins.Toss> coins = new ArrayList<>();
    private final Map<Integer, List<HeardOfSets.Altered>> altered = new HashMap<>();
    private final List<HeardOfSets> rounds = new ArrayList<>();

    /** What processes have done while the initial cut was not known, in order. */
    private final List<Runnable> deferred = new ArrayList<>();

    /**
     * Who tosses coins in {@code init}, and has neither started nor ended. The initial cut is known when nobody is
     * left.
     */
    private PidSet awaited = PidSet.empty();

    private Lockstep<P> cut;
    private Likeness<P> likeness;
    private boolean begun;
    private boolean over;
    private BrokenRun broken;
    private ProtocolException thrown;
    private int cuts;

    /**
     * Watches an instance with these inputs, of p0, p1, …
     *
     * @param onBroken called once, with the first claim that is false; called on the thread that closed the round
     * @throws ProtocolException if the code of {@code init} throws: there is no initial cut then
     */
    public CutWatch(Protocol<P> protocol, List<?> inputs, Consumer<BrokenRun> onBroken) {
        this(protocol, inputs, onBroken, FactFinder.Scope.ASSUMPTIONS, 0);
    }

    private CutWatch(
            Protocol<P> protocol,
            List<?> inputs,
            Consumer<BrokenRun> onBroken,
            FactFinder.Scope scope,
            int firstCoordinator) {
        this.protocol = protocol;
        this.inputs = Collections.unmodifiableList(new ArrayList<>(inputs));
        this.onBroken = onBroken;
        this.claims = new ClaimWatch<>(protocol);
        this.facts = new FactFinder<>(protocol, inputs.size(), scope, firstCoordinator);
        this.coordinators = new CoordinatorTurns(inputs.size(), firstCoordinator);
        this.ahead = new Ahead(inputs.size());
        start();
        coins.forEach(toss -> awaited = awaited.with(toss.process()));
        coins.clear();
    }

    private void start() {
        cut = Lockstep.start(protocol, inputs, coordinators, this::toss);
        likeness = new Likeness<>(protocol, cut);
    }

    /**
     * These processes toss no more coins in {@code init}. After the last one the initial cut is made again, with their
     * tosses.
     */
    private void initialised(PidSet processes) {
        if (awaited.isEmpty()) {
            return;
        }
        awaited = awaited.minus(processes);
        if (!awaited.isEmpty()) {
            return;
        }
        try {
            start();
            protocol.brokenGiven(cut.now())
                    .ifPresent(given -> end(new ProtocolException(
                            protocol.name() + ": the coins of init produced a state that violates the precondition \""
                                    + given + "\"; let spec.given depend only on inputs")));
        } catch (ProtocolException e) {
            end(e);
        }
        deferred.forEach(Runnable::run);
        deferred.clear();
    }

    private void whenInitialised(Runnable event) {
        if (awaited.isEmpty()) {
            event.run();
        } else {
            deferred.add(event);
        }
    }

    /** A watch that also evaluates predicates on each round, for {@link #facts}. */
    public static <P extends RoundProcess<?, ?>> CutWatch<P> asking(Protocol<P> protocol, List<?> inputs) {
        return new CutWatch<>(protocol, inputs, run -> {}, FactFinder.Scope.OWN_CONDITIONS, 0);
    }

    /**
     * A watch whose {@link #facts} count only the predicates that do not depend on the algorithm, as a study reports them.
     * It checks the same claims and assumptions.
     *
     * @hidden
     */
    @Internal
    public static <P extends RoundProcess<?, ?>> CutWatch<P> ofStudy(Protocol<P> protocol, List<?> inputs) {
        return ofStudy(protocol, inputs, 0);
    }

    /** The same for an instance whose coordinators take turns from the process with this index on. */
    static <P extends RoundProcess<?, ?>> CutWatch<P> ofStudy(
            Protocol<P> protocol, List<?> inputs, int firstCoordinator) {
        return new CutWatch<>(protocol, inputs, run -> {}, FactFinder.Scope.GENERAL_PREDICATES, firstCoordinator);
    }

    /** An asking one that has seen the whole of this run. */
    static <P extends RoundProcess<?, ?>> CutWatch<P> of(Protocol<P> protocol, RunRecord record) {
        CutWatch<P> watch = asking(protocol, record.inputs());
        for (RecordedCoins.Toss toss : record.coins()) {
            watch.tossed(toss.process(), toss.round(), toss.outcome());
        }
        watch.altered.putAll(record.altered());
        watch.initialised(PidSet.all(record.n()));
        watch.begin();
        for (int p = 0; p < record.n(); p++) {
            Pid pid = Pid.of(p);
            RunRecord.OfProcess line = record.processes().get(p);
            line.rounds().forEach(round -> watch.ahead.close(pid, new Done(round, null)));
            line.end().ifPresent(end -> watch.told.ended(pid, end));
            line.failedOn().ifPresent(heard -> watch.ahead.fail(pid, new Failed(heard, null)));
        }
        watch.finish();
        return watch;
    }

    private static RecordedCoins.Toss place(Pid p, int round) {
        return new RecordedCoins.Toss(round, round < Coins.INIT ? Pid.of(0) : p, false);
    }

    /** The toss that the process made in the run; a process that has stopped gets a seeded one. */
    private boolean toss(Pid p, int round) {
        Deque<Boolean> made = tosses.get(place(p, round));
        if (made != null && !made.isEmpty()) {
            return made.removeFirst();
        }
        // code may toss until it sees the other side
        boolean outcome = spare.toss(p, round);
        coins.add(new RecordedCoins.Toss(round, p, outcome));
        return outcome;
    }

    @Override
    public synchronized void started(Pid p, P process) {
        startedIn(p, state(process));
    }

    /** The process has started with these field values. */
    synchronized void startedIn(Pid p, Object[] state) {
        whenInitialised(() -> {
            try {
                compare(p, new Done(null, state));
            } catch (ProtocolException e) {
                end(e);
            }
            begin();
        });
        initialised(PidSet.of(p));
    }

    /** The state of a process; null if that is not known. */
    private Object[] state(P process) {
        return process == null ? null : protocol.fields().values(process);
    }

    private void begin() {
        if (!begun && !over) {
            begun = true;
            try {
                cut.checkOutputs();
                look();
            } catch (StepException e) {
                undefined(e, false);
            } catch (Throwable e) {
                end(e);
            }
        }
    }

    @Override
    public synchronized void altered(int round, HeardOfSets.Altered message) {
        altered.computeIfAbsent(round, key -> new ArrayList<>()).add(message);
    }

    @Override
    public synchronized void tossed(Pid p, int round, boolean outcome) {
        coins.add(new RecordedCoins.Toss(round, p, outcome));
        tosses.computeIfAbsent(place(p, round), key -> new ArrayDeque<>()).addLast(outcome);
    }

    @Override
    public synchronized void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        closedIn(p, heardOf, cause, state(process));
    }

    /** The process has closed its next round, and has these field values now. */
    synchronized void closedIn(Pid p, PidSet heardOf, Cause cause, Object[] state) {
        Done done = new Done(new Closed(heardOf, cause), state);
        whenInitialised(() -> {
            begin();
            settle(p);
            if (!over) {
                ahead.close(p, done);
                advance();
            }
        });
    }

    /**
     * Keeps a result that the process was told.
     *
     * @hidden
     */
    @Internal
    @Override
    public synchronized void learned(Pid p, Object value) {
        told.learned(p, value);
    }

    @Override
    public synchronized void output(Pid p, int round, Object value) {
        told.computed(value);
        whenInitialised(() -> {
            if (!over) {
                compare(p, () -> likeness.putOut(p, new Result(round, value)));
            }
        });
    }

    /** What the process has put out by the end of its last round is known from here on. */
    private void settle(Pid p) {
        if (!over && cut.hasStepped() && ahead.isReached(p) && !ahead.hasStopped(p)) {
            compare(p, () -> likeness.ofOutput(p));
        }
    }

    private void compare(Pid p, Supplier<Optional<String>> difference) {
        try {
            difference.get().ifPresent(it -> differs(p, it, null));
        } catch (StepException e) {
            undefined(e, true);
        } catch (Throwable e) {
            end(e);
        }
    }

    @Override
    public synchronized void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
        whenInitialised(() -> ahead.fail(p, new Failed(failure.isInLockstep() ? heardOf : null, failure)));
    }

    @Override
    public synchronized void ended(Pid p, End reason) {
        told.ended(p, reason);
        whenInitialised(() -> {
            if (!ahead.hasFailed(p)) {
                settle(p);
            }
            ahead.stop(p);
            advance();
        });
        initialised(PidSet.of(p));
    }

    @Override
    public synchronized void finish() {
        initialised(awaited);
        ahead.stopAll();
        advance();
        over = true;
    }

    private void advance() {
        while (!over && ahead.isComplete()) {
            Map<Pid, Done> executed = new LinkedHashMap<>();
            HeardOfSets heard = ahead.next(executed);
            if (altered.containsKey(rounds.size())) {
                heard = heard.altering(altered.remove(rounds.size()));
            }
            rounds.add(heard);
            try {
                cut.step(heard);
                executed.forEach(this::compare);
                failures(executed.keySet());
                if (!over) {
                    cut.checkOutputs();
                    facts.round(cut, heard, executed.values());
                    look();
                }
            } catch (StepException e) {
                undefined(e, executed.containsKey(e.process()));
            } catch (Throwable e) {
                end(e);
            }
        }
        if (!over && ahead.isOver()) {
            try {
                cut.refuseSharing();
                told.refuting(protocol, this::observed)
                        .ifPresent(trace -> broken(trace, trace.violation().orElseThrow()));
            } catch (ProtocolException | StepException e) {
                end(e);
            }
        }
    }

    private void compare(Pid p, Done done) {
        if (over || done.state() == null) {
            return;
        }
        likeness.ofState(p, done.state()).ifPresent(difference -> differs(p, difference, done.state()));
        boolean known = !ahead.isReached(p) || likeness.hasPutOut(p) || ahead.hasStopped(p) && !ahead.hasFailed(p);
        if (!over && known && cut.hasStepped()) {
            compare(p, () -> likeness.ofOutput(p));
        }
    }

    /**
     * A process that threw in this round of the run must also have thrown in lock-step.
     *
     * @param closed the processes that closed this round; if one of them has thrown, that was in the next
     */
    private void failures(Set<Pid> closed) {
        for (Pid p : PidSet.all(cut.n())) {
            Failed it = closed.contains(p) ? null : ahead.takeFailure(p);
            if (it != null && it.isOfCode() && !over) {
                differs(p, it.cause().getMessage() + " in the run, and does not when it is executed again", null);
            }
        }
    }

    /**
     * The code of a process threw in lock-step.
     *
     * @param ran whether the process went through the same in the run, and did not stop before
     */
    private void undefined(StepException e, boolean ran) {
        over = true;
        if (ahead.hasFailed(e.process())) {
            // it threw in the run, where that is told
            return;
        }
        boolean known = ran && !e.isInOutput();
        try {
            if (known && e.getCause() instanceof StackOverflowError) {
                end(e);
            } else if (known) {
                differs(e.process(), e.getMessage() + " when it is executed again, and did not in the run", null);
            } else {
                again(e);
            }
        } catch (Throwable thrownNow) {
            end(thrownNow);
        }
    }

    /** Code threw in lock-step, and its behaviour in the run is unknown; it must throw again when repeated. */
    private void again(StepException e) {
        Trace again = Trace.execute(protocol, schedule(), Violation.DEFINEDNESS);
        again.violation()
                .ifPresentOrElse(
                        violation -> broken(again, violation),
                        () -> differs(e.process(), e.getMessage() + " once, and not again", null));
    }

    /** The code of the process is not a function of its state, which was this one in the run if it is given. */
    private void differs(Pid p, String difference, Object[] ran) {
        Violation violation = Violation.indeterminate(rounds.size(), List.of(p), difference);
        Trace trace = Trace.indeterminate(protocol, schedule(), violation);
        broken(ran == null ? trace : trace.ending(p, ran), violation);
    }

    /** Whatever was thrown, it must not stop the run that is watched. */
    private void end(Throwable e) {
        if (e instanceof ProtocolException claim) {
            thrown = claim;
        } else if (e instanceof UnlinkedCodeError) {
            thrown = new ProtocolException(e.getMessage(), e);
        } else {
            thrown = new ProtocolException(
                    "the watch of " + protocol.name() + " ended after " + cut.round() + " rounds: it threw "
                            + e.getClass().getSimpleName() + ": " + ProtocolException.message(e),
                    e);
        }
        over = true;
    }

    private void look() {
        Optional<Violation> found = facts.look(cut, claims);
        cuts++;
        found.ifPresent(this::broken);
    }

    /** Only what was executed once more is shown. */
    private void broken(Violation violation) {
        cut.refuseSharing();
        Trace again = Trace.execute(protocol, schedule(), violation.claim());
        if (again.violation().isEmpty() && !schedule().equals(observed())) {
            // the results alone may refute it
            Trace ofResults = Trace.execute(protocol, observed(), violation.claim());
            again = ofResults.violation().equals(Optional.of(violation)) ? ofResults : again;
        }
        if (again.violation().map(it -> it.round() == violation.round()).orElse(false)) {
            broken(again, violation);
        } else {
            Trace other = Trace.unrepeated(protocol, schedule(), violation, again);
            broken(other, other.violation().orElseThrow());
        }
    }

    private void broken(Trace trace, Violation violation) {
        over = true;
        broken = new BrokenRun(trace, violation, assumption());
        onBroken.accept(broken);
    }

    /** The run up to where the code of this process threw, as a violation of definedness. */
    public synchronized BrokenRun undefined(Pid p, ProcessFailure failure) {
        return BrokenRun.undefined(protocol, schedule(), p, failure, assumption());
    }

    private Schedule schedule() {
        return RunRecord.plainIfAllRun(observed());
    }

    private Schedule observed() {
        return new Schedule(
                protocol.type().getName(), protocol.parameters(), inputs, coordinators.recorded(), coins, rounds);
    }

    /** The round whose start is the last cut checked. */
    public synchronized int round() {
        return cut.round();
    }

    @Override
    public synchronized Looked looked() {
        return Looked.at(cuts, claims.held());
    }

    @Override
    public synchronized Optional<BrokenRun> broken() {
        check();
        return Optional.ofNullable(broken);
    }

    @Override
    public synchronized Optional<String> brokenAssumption() {
        check();
        return assumption();
    }

    private Optional<String> assumption() {
        return facts.broken().map(it -> breach(it.assumption(), it.round()));
    }

    /** How {@link #brokenAssumption} names an assumption that was broken in this round, counted from 0. */
    static String breach(String assumption, int round) {
        return "\"" + assumption + "\" in round " + (round + 1);
    }

    /**
     * The facts about the rounds up to the last checked cut.
     *
     * @throws IllegalStateException if this is not an {@linkplain #asking asking} one
     * @throws ProtocolException if the code of a claim threw
     */
    public synchronized RunFacts facts() {
        check();
        return facts.facts();
    }

    /** What the code of a claim threw, if one did. */
    public synchronized Optional<ProtocolException> thrown() {
        return Optional.ofNullable(thrown);
    }

    private void check() {
        if (thrown != null) {
            throw thrown;
        }
    }
}
