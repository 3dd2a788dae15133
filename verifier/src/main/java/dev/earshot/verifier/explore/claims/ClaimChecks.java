package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.PairClaim;
import dev.earshot.specs.ProcessHost.Heartbeat;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.InitialClasses;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.GlobalView;
import dev.earshot.verifier.explore.step.Moves;
import dev.earshot.verifier.explore.step.Pool;
import dev.earshot.verifier.explore.symmetry.Symmetry;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the claims on states and steps. One per thread.
 *
 * @param <P> the process
 */
public final class ClaimChecks<P extends RoundProcess<?, ?>> {
    private final Setup<P> setup;
    private final StateLayout layout;
    private final RoundNumbers rounds;
    private final Kept kept;
    private final Pool<P> pool;
    private final Findings findings;
    private final int[] shifts;
    private final InitialClasses classes;
    private final GlobalView<P> initial;
    private final GlobalView<P> before;
    private final GlobalView<P> now;
    private final int[] renamed;
    private final int[] renamedTo;
    private final ValueSymmetry<P> values;
    /** By claim, the same; null for a claim that cannot tell. */
    private final List<ValueSymmetry<P>> trials = new ArrayList<>();

    private final boolean repeats;
    private final Outputs<P> outputs;
    private final ToldClaims<P> told;
    private final SearchSpace<P> plan;
    /** Null until a large search has given this a state. */
    private CheckedProjections<P> projections;

    private final List<Integer> onStates = new ArrayList<>();
    private final List<Integer> onSteps = new ArrayList<>();
    private final List<StepPieces<P>> pieces = new ArrayList<>();

    public ClaimChecks(SearchSpace<P> plan, Findings findings) {
        this.plan = plan;
        this.setup = plan.setup();
        this.layout = plan.layout();
        this.rounds = plan.rounds();
        this.kept = plan.kept();
        this.pool = new Pool<>(plan);
        this.findings = findings;
        this.shifts = plan.shifts();
        this.classes = plan.classes();
        this.initial = pool.snapshot();
        this.before = pool.snapshot();
        this.now = pool.snapshot();
        this.renamed = new int[layout.width()];
        this.renamedTo = new int[layout.width()];
        this.values = ValueSymmetry.of(plan, layout);
        this.repeats = plan.doubt().isPresent();
        this.outputs = new Outputs<>(plan, values);
        this.told = new ToldClaims<>(setup, plan.conditions());
        for (int i = 0; i < setup.claims().size(); i++) {
            (setup.claims().get(i).kind() == Claim.Kind.STEP ? onSteps : onStates).add(i);
            Object code = setup.claims().get(i) instanceof Claim.OfState<P> state
                    ? state.claim()
                    : ((Claim.OfPair<P>) setup.claims().get(i)).claim();
            trials.add(plan.permutesNames() && !plan.conditions().of(code).numbers() ? null : values);
            // what a process may be told depends on the others
            boolean isLocal = !told.has(setup.claims().get(i).name());
            pieces.add(new StepPieces<>(layout, before, now, plan.remembersClaims() && isLocal));
        }
    }

    private static ProtocolException doesNotRepeat(String claim) {
        return new ProtocolException("claim \"" + claim
                + "\" gives different results for the same state; let it depend only on the states that it is given");
    }

    /** Rethrows a refinement request that the claim caught. */
    private void checkAsked() {
        initial.checkAsked();
        before.checkAsked();
        now.checkAsked();
        pool.checkAsked();
    }

    /** The approximate size of the caches in bytes. */
    public long bytes() {
        return pool.bytes()
                + outputs.bytes()
                + (projections == null ? 0 : projections.bytes())
                + pieces.stream().mapToLong(StepPieces::bytes).sum();
    }

    public boolean speaksOfSteps() {
        return !onSteps.isEmpty();
    }

    /** Whether the outputs of all processes are defined in the state. */
    public boolean hasOutput(int[] state) {
        return outputs.areDefined(state);
    }

    /**
     * Runs the claims about single states, and about the initial state and this one, and evaluates the outputs.
     *
     * @param symmetry gives the names under which to run them too, or null
     */
    public void onState(int[] state, int depth, Symmetry<P> symmetry) {
        if (!outputs.areDefined(state)) {
            findings.undefined(depth);
        }
        boolean projects = plan.projectsClaims();
        if (projects) {
            projections = projections == null ? new CheckedProjections<>(plan, symmetry) : projections;
            projections.meet(state);
        }
        for (int i : onStates) {
            if (symmetry == null && findings.depth(i) <= depth || projects && projections.isKnown(i)) {
                continue;
            }
            boolean holds = holdsIfDefined(i, state);
            if (holds == (setup.claims().get(i).kind() == Claim.Kind.REACHABLE)) {
                findings.found(i, depth);
            }
            for (int k = 0; trials.get(i) != null && k < values.size(); k++) {
                values.permute(state, k, renamed);
                if (holds != holdsIfDefined(i, renamed)) {
                    throw unlikeValues(i);
                }
            }
            if (symmetry != null) {
                for (int[] names : symmetry.trials()) {
                    symmetry.rename(state, names, renamed);
                    if (holds != holdsIfDefined(i, renamed)) {
                        throw unlike(i);
                    }
                }
            }
        }
    }

    private Refinement unlikeValues(int claim) {
        return Refinement.valuesApart("claim \"" + setup.claims().get(claim).name() + '"');
    }

    private Refinement unlike(int claim) {
        return unlike(setup.claims().get(claim).name());
    }

    public static Refinement unlike(String claim) {
        return new Refinement(Refinement.What.NO_SYMMETRY, "claim \"" + claim + "\" treats processes differently");
    }

    /** The same, but ignores the claim if output() throws, since that is reported separately. */
    public boolean holdsIfDefined(int claim, int[] state) {
        try {
            return holds(claim, state);
        } catch (ProtocolException e) {
            if (outputs.areDefined(state)) {
                throw e;
            }
            return setup.claims().get(claim).kind() != Claim.Kind.REACHABLE;
        }
    }

    /** The same across the round. */
    public boolean holdsIfDefined(int claim, int[] from, int[] to, Expander<P> expander) {
        try {
            return holds(claim, from, to, expander);
        } catch (ProtocolException e) {
            if (outputs.areDefined(from) && outputs.areDefined(to)) {
                throw e;
            }
            return true;
        }
    }

    /** Whether the claim with this index holds of the state; a reachable claim holds where it is true. */
    public boolean holds(int claim, int[] state) {
        boolean first = holds(claim, state, 0);
        for (int k = 1; k < shifts.length; k++) {
            if (first != holds(claim, state, shifts[k])) {
                throw dependsOnRound(setup.claims().get(claim).name());
            }
        }
        return first;
    }

    private static Refinement dependsOnRound(String claim) {
        return new Refinement(
                Refinement.What.ROUND_NUMBER, "claim \"" + claim + "\" depends on the number of the round");
    }

    private boolean holds(int claim, int[] state, int shift) {
        Claim<P> it = setup.claims().get(claim);
        int round = state[StateLayout.ROUND] + shift;
        if (!ClaimWatch.isAsked(setup.protocol(), it, round, true)) {
            return it.kind() != Claim.Kind.REACHABLE;
        }
        if (it instanceof Claim.OfState<P> ofState) {
            return holds(it.name(), it.where(), withTold(it.name(), ofState.claim()), state, shift);
        }
        PairClaim<P> pair = ((Claim.OfPair<P>) it).claim();
        if (classes == null) {
            pool.fillInitial(initial, state, layout.initials());
        } else {
            pool.fillInitial(initial, classes.representative(state[layout.initialClass()]), 0);
        }
        return holds(it.name(), it.where(), withTold(it.name(), here -> pair.holds(initial, here)), state, shift);
    }

    /** The condition, which must also hold of told results if the claim or the good round of this name must. */
    public StateClaim<P> withTold(String name, StateClaim<P> claim) {
        return told.has(name) ? here -> claim.holds(here) && told.hold(name, initial, here) : claim;
    }

    /** Whether a condition holds of the state, whatever its round; it must not depend on the number of the round. */
    public boolean holds(String name, StackTraceElement where, StateClaim<P> claim, int[] state) {
        boolean first = holds(name, where, claim, state, 0);
        for (int k = 1; k < shifts.length; k++) {
            if (first != holds(name, where, claim, state, shifts[k])) {
                throw dependsOnRound(name);
            }
        }
        return first;
    }

    private boolean holds(String name, StackTraceElement where, StateClaim<P> claim, int[] state, int shift) {
        int round = state[StateLayout.ROUND] + shift;
        pool.coordinated(rounds.phase(round), layout.coordinatorOf(state), -1);
        pool.fill(now, round, layout.aliveOf(state), state, layout.locals());
        Heartbeat.beat();
        try {
            boolean holds = claim.holds(now);
            checkAsked();
            if (repeats && claim.holds(now) != holds) {
                throw doesNotRepeat(name);
            }
            return holds;
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            checkAsked();
            throw ProtocolException.ofClaim(name, where, round, e);
        }
    }

    /**
     * Runs the claims about steps. The heard-of sets are read from the expander where they are kept.
     *
     * @param changed the length of the prefix that {@code to} shares with the previous one for the same {@code from};
     *     otherwise 0
     * @return how many renamed steps were tried besides
     */
    public int onStep(int[] from, int[] to, int changed, Expander<P> expander, int depth, Symmetry<P> symmetry) {
        int renamings = 0;
        for (int i : onSteps) {
            boolean tried = symmetry != null && symmetry.triesClaims();
            boolean known = pieces.get(i).knowsTrue(from, to, trials.get(i) == null ? changed : 0, tried);
            if (known && trials.get(i) == null || !tried && findings.depth(i) <= depth) {
                continue;
            }
            boolean holds = known || holdsIfDefined(i, from, to, expander);
            if (!holds) {
                findings.found(i, depth);
            }
            tryValues(i, from, to, expander, holds);
            if (tried && !known) {
                tryNames(i, from, to, expander, symmetry, holds);
                renamings += symmetry.trials().size();
            }
        }
        return renamings;
    }

    /** Whether all claims about steps are known to be true of every step from the state by these choices. */
    public boolean knowsSteps(int[] from, Moves[] choices, Symmetry<P> symmetry) {
        boolean tried = symmetry != null && symmetry.triesClaims();
        for (int i : onSteps) {
            for (int p = 0; p < choices.length; p++) {
                int left = from[layout.locals() + p];
                for (int right : choices[p].next()) {
                    if (!knowsStep(pieces.get(i), from[StateLayout.ROUND], p, left, right, tried)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private boolean knowsStep(StepPieces<P> claim, int round, int p, int left, int right, boolean tried) {
        boolean known = claim.knowsTrueOf(p, round, left, right, tried);
        for (int k = 0; known && values != null && k < values.size(); k++) {
            known = claim.knowsTrueOf(
                    values.process(k, p), round, values.local(k, left), values.local(k, right), tried);
        }
        return known;
    }

    private void tryValues(int claim, int[] from, int[] to, Expander<P> expander, boolean expected) {
        for (int k = 0; trials.get(claim) != null && k < values.size(); k++) {
            values.permute(from, k, renamed);
            values.permute(to, k, renamedTo);
            boolean known = pieces.get(claim).knowsTrue(renamed, renamedTo, 0, false);
            if (expected != (known || holdsIfDefined(claim, renamed, renamedTo, expander))) {
                throw unlikeValues(claim);
            }
        }
    }

    private void tryNames(
            int claim, int[] from, int[] to, Expander<P> expander, Symmetry<P> symmetry, boolean expected) {
        int[] renamedFrom = new int[layout.width()];
        int[] renamedTo = new int[layout.width()];
        for (int[] names : symmetry.trials()) {
            symmetry.rename(from, names, renamedFrom);
            symmetry.rename(to, names, renamedTo);
            if (expected != holdsIfDefined(claim, renamedFrom, renamedTo, expander)) {
                throw unlike(claim);
            }
        }
    }

    /** Whether the step claim with this index holds across the round. */
    public boolean holds(int claim, int[] from, int[] to, Expander<P> expander) {
        boolean first = holds(claim, from, to, expander, 0);
        for (int k = 1; k < shifts.length; k++) {
            if (first != holds(claim, from, to, expander, shifts[k])) {
                throw dependsOnRound(setup.claims().get(claim).name());
            }
        }
        return first;
    }

    private boolean holds(int claim, int[] from, int[] to, Expander<P> expander, int shift) {
        Claim.OfPair<P> it = (Claim.OfPair<P>) setup.claims().get(claim);
        int round = from[StateLayout.ROUND] + shift;
        if (!ClaimWatch.isAsked(setup.protocol(), it, round + 1, true)) {
            return true;
        }
        pool.coordinated(
                rounds.phase(round),
                layout.coordinatorOf(from),
                rounds.endsPhase(round) ? layout.coordinatorOf(to) : -1);
        pool.fill(before, round, layout.aliveOf(from), from, layout.locals());
        pool.fill(now, round + 1, layout.aliveOf(to), to, layout.locals());
        before.hearing = kept.heard() ? GlobalView.Hearing.KNOWN : GlobalView.Hearing.NOT_KEPT;
        if (kept.heard()) {
            for (int p = 0; p < setup.n(); p++) {
                before.heardOf[p] = expander.heard(p);
            }
        }
        StepPieces<P> remembered = pieces.get(claim);
        if (shift == 0) {
            remembered.start(from, to);
        }
        int questions = pool.coordinatorQuestions();
        Heartbeat.beat();
        try {
            boolean holds = holdsInStep(it);
            checkAsked();
            if (shift == 0) {
                remembered.end(holds, questions != pool.coordinatorQuestions());
            }
            if (repeats && holdsInStep(it) != holds) {
                throw doesNotRepeat(it.name());
            }
            return holds;
        } catch (Refinement | ProtocolException e) {
            remembered.forget();
            throw e;
        } catch (Throwable e) {
            remembered.forget();
            Thrown.refuseOfMachine(e);
            checkAsked();
            throw ProtocolException.ofClaim(it.name(), it.where(), round, e);
        }
    }

    private boolean holdsInStep(Claim.OfPair<P> step) {
        return step.claim().holds(before, now) && told.hold(step.name(), before, now);
    }
}
