package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks single steps of observed runs, from any {@link SavedCut}, with the {@link Lockstep} and the watches that check
 * whole runs.
 *
 * <p>It gives the next cut only if the step passes every check, and is a function of the cut and the heard-of sets. It
 * gives none if a claim is false, code throws, a coin is tossed, an output changes, or code asks who is alive. It
 * does not say which: the caller lets a monitor of the whole run judge. Not thread-safe.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class StepChecker<P extends RoundProcess<?, ?>> {
    /** The states of one algorithm in which all claims about a single state have held. Checkers share it. Thread-safe. */
    public static final class CheckedStates {
        private final Map<SavedStates, SavedStates> states = new ConcurrentHashMap<>();

        /** Of no states. */
        public CheckedStates() {}
    }

    private final Protocol<P> protocol;
    private final SharedState shared;
    private final List<Claim<P>> allClaims;
    private final ClaimWatch<P> stepClaims;
    private final GoodPhaseWatch<P> goodPhases;

    /** Null before the first check, and after one that has failed half-way. */
    private @Nullable Lockstep<P> run;
    /** What the run remembers now, if that is known. */
    private @Nullable SavedStates current;

    private final RecordedCoins spare = RecordedCoins.seeded(0);
    private boolean hasTossed;

    /** Takes a snapshot of what the processes of the algorithm share. */
    public StepChecker(Protocol<P> protocol) {
        this.protocol = protocol;
        this.shared = new SharedState(protocol);
        this.allClaims = protocol.spec().claims();
        this.stepClaims = new ClaimWatch<>(
                protocol,
                allClaims.stream().filter(it -> it.kind() == Claim.Kind.STEP).toList());
        this.goodPhases = new GoodPhaseWatch<>(protocol);
    }

    /** The initial cut for these inputs of p0, p1, …; empty if it needs a judgement. */
    public Optional<SavedCut> start(List<?> inputs, CheckedStates checked) {
        return attempt(() -> {
            Lockstep<P> started = newRun(inputs);
            goodPhases.restore(GoodPhaseWatch.Saved.NOTHING);
            return look(started, null, checked);
        });
    }

    /**
     * The cut after one more round; empty if it needs a judgement.
     *
     * @param inputs any that lead to the cut
     */
    public Optional<SavedCut> step(List<?> inputs, SavedCut from, HeardOfSets sets, CheckedStates checked) {
        return attempt(() -> {
            Lockstep<P> stepping = run == null || run.n() != sets.n() ? newRun(inputs) : run;
            if (!from.states.equals(current)) {
                stepping.restore(from.states, current);
            }
            goodPhases.restore(from.goodPhases);
            stepping.step(sets);
            return look(stepping, from, checked);
        });
    }

    private Lockstep<P> newRun(List<?> inputs) {
        current = null;
        hasTossed = false;
        run = Lockstep.start(protocol, inputs, Coordinators.rotating(inputs.size()), this::toss);
        return run;
    }

    /** It gives an outcome, since an exception would go unnoticed where a listener tosses. */
    private boolean toss(Pid process, int round) {
        hasTossed = true;
        return spare.toss(process, round);
    }

    private Optional<SavedCut> attempt(Supplier<Optional<SavedCut>> check) {
        Optional<SavedCut> next;
        try {
            next = check.get();
        } catch (Throwable e) {
            // the monitor of the whole run meets it again, and says what it means
            Thrown.refuseOfMachine(e);
            next = Optional.empty();
        }
        if (next.isEmpty()) {
            run = null;
        }
        return next;
    }

    private Optional<SavedCut> look(Lockstep<P> at, @Nullable SavedCut from, CheckedStates checked) {
        at.checkOutputs();
        if (!at.isSavedWhole()) {
            return Optional.empty();
        }
        SavedStates states = at.save(from == null ? null : from.states);
        SavedStates known = checked.states.get(states);
        SavedCut.Breach breach = from == null ? null : from.breach != null ? from.breach : breach(at);
        // a new watch asks every reachable claim, whichever of them this run has reached before
        ClaimWatch<P> claims = known == null ? new ClaimWatch<>(protocol, allClaims) : stepClaims;
        if (claims.look(at).isPresent()
                || goodPhases.look(at).isPresent()
                || hasTossed
                || !at.isStill(from == null ? states : from.states, states)
                || !at.isSavedWhole()) {
            return Optional.empty();
        }
        at.refuseSharing();
        if (known == null) {
            checked.states.put(states, states);
        }
        current = known == null ? states : known;
        return Optional.of(new SavedCut(current, goodPhases.save(), breach));
    }

    private SavedCut.@Nullable Breach breach(Lockstep<P> at) {
        for (Assumption<P> assumption : protocol.spec().assumptions()) {
            if (!at.keeps(assumption)) {
                return new SavedCut.Breach(assumption.name(), at.round() - 1);
            }
        }
        return null;
    }

    /**
     * Refuses code whose processes share more than messages.
     *
     * @throws dev.earshot.specs.ProtocolException if shared state has changed since this checker was made
     */
    public void refuseSharing() {
        shared.refuseChange();
    }
}
