package dev.earshot.verifier.explore.search;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.RecordedCoins.Toss;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.claims.ClaimChecks;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Looks at every state over small domains: where all invariants are true, the properties must be, and one round must
 * keep the invariants and satisfy the step claims.
 *
 * @param <P> the process
 */
final class InductionSearch<P extends RoundProcess<?, ?>> {
    /**
     * A number is tried up to this; so are numbers of phases, unless a later one stands for all, or they are bounded.
     */
    private static final int LARGEST_NUMBER = 2;

    private static final int CANDIDATES_UNTIL_CHECKED = 1024;

    private final SearchSpace<P> plan;
    private final Setup<P> setup;
    private final StateLayout layout;
    private final int n;
    private final LocalStep<P> step;
    private final Expander<P> expander;
    private final ClaimChecks<P> checks;
    private final long started = System.nanoTime();
    /** The fields that hold numbers of phases of which only the order matters, or null. */
    private final int[] clocks;
    /** Tries that besides; null without clocks. */
    private final ClockTrial<P> trial;

    private List<String> domains = List.of();
    private final List<Object[]> initial = new ArrayList<>();
    /**
     * The initial states that are as given, where claims relate them to later ones: the local state of each process.
     */
    private final Set<List<Integer>> beginnings = new LinkedHashSet<>();

    private List<Integer> locals = List.of();

    /** By field, the keys of its values; of clocks, which stand for others, nothing. */
    private final Map<Integer, Set<Object>> tried = new TreeMap<>();
    /** The local states that rounds led to. */
    private final BitSet reached = new BitSet();

    private long candidates;
    private long states;
    private long steps;
    private Induction.Broken broken;
    private HeardOfAssignments<P> hearing;

    /** Thrown when something was found, to stop looking. */
    private static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Found() {
            super(null, null, false, false);
        }
    }

    /**
     * @param plan one that tells all processes by their names and keeps all of the initial state, if anything
     * @param clocks the fields that hold numbers of phases, where nothing but their order matters, or null
     */
    InductionSearch(SearchSpace<P> plan, TimestampAbstraction clocks) {
        this.plan = plan;
        this.clocks = clocks == null ? null : clocks.indices();
        this.setup = plan.setup();
        this.layout = plan.layout();
        this.n = setup.n();
        this.step = LocalStep.of(plan);
        this.expander = new Expander<>(plan, step, null);
        this.checks = new ClaimChecks<>(plan, new Findings(setup.claims().size()));
        this.trial = clocks == null ? null : new ClockTrial<>(plan, clocks, step);
    }

    Induction run() {
        try {
            if (setup.protocol().isAltered()) {
                throw new BeyondLimits("invariants cannot be checked from every state if messages may be altered;"
                        + " explore the algorithm from its inputs");
            }
            hearing = new HeardOfAssignments<>(plan, setup.assumptions());
            InitialStates.each(plan, step, this::checkInitial);
            for (int id = 0; id < plan.locals().size(); id++) {
                initial.add(plan.locals().values(id));
            }
            if (clocks == null) {
                locals = localStates(largestPhase());
                checkRounds(0, roundNumbers());
            } else {
                for (int phase : new int[] {0, Math.max(1, n * clocks.length)}) {
                    locals = localStates(phase);
                    checkRounds(phase * setup.roundsPerPhase(), (phase + 1) * setup.roundsPerPhase());
                }
            }
            Optional<String> untried = untried();
            return untried.isPresent()
                    ? new Induction.Exhausted(summary(), untried.get())
                    : new Induction.Kept(summary());
        } catch (Found e) {
            return broken;
        } catch (BeyondLimits | Deadline.Passed e) {
            return new Induction.Exhausted(summary(), e.getMessage());
        } catch (OutOfMemoryError e) {
            locals = List.of();
            return new Induction.Exhausted(summary(), Searches.outOfMemory());
        }
    }

    private void checkRounds(int from, int to) {
        int[] state = new int[layout.width()];
        for (int round = from; round < to; round++) {
            state[StateLayout.ROUND] = round;
            for (int c = 0; c < (layout.coordinator() < 0 ? 1 : n); c++) {
                for (int alive = layout.alive() < 0 ? (1 << n) - 1 : 0; alive < 1 << n; alive++) {
                    if (layout.coordinator() >= 0) {
                        state[layout.coordinator()] = c;
                    }
                    if (layout.alive() >= 0) {
                        state[layout.alive()] = alive;
                    }
                    assign(state, 0);
                }
            }
        }
    }

    boolean isBounded() {
        return plan.rounds().period() == 0 && setup.options().rounds().isPresent();
    }

    private int roundNumbers() {
        return plan.rounds().period() > 0
                ? plan.rounds().period()
                : isBounded()
                        ? setup.options().rounds().getAsInt()
                        : setup.order().opening()
                                + (LARGEST_NUMBER + 1) * plan.rounds().perPhase();
    }

    private int largestPhase() {
        return isBounded() ? plan.rounds().phase(roundNumbers()) : LARGEST_NUMBER - 1;
    }

    /** Why finding no violation means little: the check did not cover everything that a round can depend on. */
    private Optional<String> untried() {
        if (steps == 0 && states > 0) {
            return Optional.of("the assumptions allow no heard-of sets in any state that satisfies the invariants, so"
                    + " no round was executed");
        }
        if (plan.doubt().isPresent()) {
            return Optional.of("nothing broken was found, but " + SearchSpace.DOUBTED
                    + plan.doubt().get());
        }
        return plan.rounds().period() > 0 || isBounded() || clocks != null
                ? escaped()
                : Optional.of("nothing broken was found in rounds 1 to " + roundNumbers()
                        + ", but later rounds were not checked: "
                        + plan.kept().why().get(Refinement.What.ROUND_NUMBER));
    }

    /** A value that a round leads to, and that no round was tried from. */
    private Optional<String> escaped() {
        for (int local : reached.stream().toArray()) {
            for (Map.Entry<Integer, Set<Object>> field : tried.entrySet()) {
                Object value = plan.locals().values(local)[field.getKey()];
                if (!field.getValue().contains(Content.key(value))) {
                    return Optional.of("nothing broken was found, but a round leads to "
                            + setup.protocol().fields().names().get(field.getKey()) + "=" + StateFields.show(value)
                            + ", from which no round was tried; verify the algorithm, or explore it from its inputs");
                }
            }
        }
        return Optional.empty();
    }

    /** The local states over the domains of the fields, where clocks go up to the phase after this one. */
    private List<Integer> localStates(int phase) {
        int largest = clocks == null ? Math.max(LARGEST_NUMBER, phase + 1) : LARGEST_NUMBER;
        List<List<Object>> byField = Domains.ofFields(setup.protocol(), n, setup.domain(), largest, initial);
        for (int f = 0; f < byField.size(); f++) {
            tried.put(f, new HashSet<>(Content.keys(byField.get(f).toArray())));
        }
        for (int f = 0; clocks != null && f < clocks.length; f++) {
            tried.remove(clocks[f]);
            byField.set(
                    clocks[f],
                    IntStream.rangeClosed(0, phase + 1)
                            .mapToObj(i -> (Object) i)
                            .toList());
        }
        List<String> names = setup.protocol().fields().names();
        domains = IntStream.range(0, names.size())
                .mapToObj(f -> names.get(f) + " (" + byField.get(f).size() + " values)")
                .toList();
        List<Integer> found = new ArrayList<>();
        fill(byField, new Object[names.size()], 0, found);
        return found;
    }

    private void fill(List<List<Object>> byField, Object[] values, int field, List<Integer> found) {
        if (field == values.length) {
            found.add(plan.locals().id(values.clone()));
            plan.deadline().check();
            return;
        }
        for (Object value : byField.get(field)) {
            values[field] = value;
            fill(byField, values, field + 1, found);
        }
    }

    private void assign(int[] state, int p) {
        if (p == n) {
            if (layout.initials() >= 0) {
                for (List<Integer> beginning : beginnings) {
                    for (int q = 0; q < n; q++) {
                        state[layout.initials() + q] = beginning.get(q);
                    }
                    check(state);
                }
            } else {
                check(state);
            }
            return;
        }
        for (int local : locals) {
            state[layout.locals() + p] = local;
            assign(state, p + 1);
        }
    }

    private void checkInitial(int[] state) {
        if (layout.initials() >= 0) {
            beginnings.add(Arrays.stream(state, layout.initials(), layout.initials() + n)
                    .boxed()
                    .toList());
        }
        if (!checks.hasOutput(state)) {
            found(-1, state, null, false);
        }
        for (int i = 0; i < setup.claims().size(); i++) {
            if (isInvariant(i) && !holds(i, state)) {
                found(i, state, null, false);
            }
        }
    }

    /**
     * Whether the claim is true of the state. A claim that throws counts as false, since some states are not meant for
     * any code, such as one with a null decision.
     */
    private boolean holds(int claim, int[] state) {
        try {
            return checks.holds(claim, state);
        } catch (ProtocolException e) {
            return false;
        }
    }

    private boolean isInvariant(int claim) {
        return setup.claims().get(claim).kind() == Claim.Kind.INVARIANT;
    }

    private void check(int[] state) {
        if (++candidates % CANDIDATES_UNTIL_CHECKED == 0) {
            plan.deadline().check();
        }
        for (int i = 0; i < setup.claims().size(); i++) {
            if (isInvariant(i) && !holds(i, state)) {
                return;
            }
        }
        if (++states > setup.options().budget().states()) {
            throw new BeyondLimits("more than " + setup.options().budget().states() + " states");
        }
        if (!checks.hasOutput(state)) {
            found(-1, state, null, false);
        }
        for (int i = 0; i < setup.claims().size(); i++) {
            if (setup.claims().get(i).kind() == Claim.Kind.PROPERTY && !holds(i, state)) {
                found(i, state, null, false);
            }
        }
        expander.expand(state, hearing.of(state), new Expander.Sink() {
            @Override
            public void next(int[] successor, int changed) {
                steps++;
                for (int p = 0; p < n; p++) {
                    reached.set(successor[layout.locals() + p]);
                }
                if (!checks.hasOutput(successor)) {
                    found(-1, state, successor, true);
                }
                for (int i = 0; i < setup.claims().size(); i++) {
                    boolean holds = switch (setup.claims().get(i).kind()) {
                        case INVARIANT -> holds(i, successor);
                        case STEP -> checks.holds(i, state, successor, expander);
                        case PROPERTY, REACHABLE -> true;
                    };
                    if (!holds) {
                        found(i, state, successor, true);
                    }
                }
            }

            @Override
            public void undefined() {
                found(-1, state, null, true);
            }
        });
        if (trial != null && !trial.holdsFor(state)) {
            throw new PhaseClocks.NotAClock();
        }
    }

    private void found(int claim, int[] state, int[] successor, boolean inRound) {
        List<Toss> coins = new ArrayList<>();
        int[] heard = new int[n];
        for (int p = 0; p < n && inRound; p++) {
            heard[p] = expander.heard(p);
        }
        Expander<P> side = successor == null
                ? expander
                : expander.sideOf(
                        state,
                        heard,
                        new int[n],
                        Arrays.copyOfRange(successor, layout.locals(), layout.locals() + n),
                        outcome -> coins.add(new Toss(Coins.common(state[StateLayout.ROUND]), Pid.of(0), outcome)));
        for (int p = 0; p < n && successor != null; p++) {
            for (boolean outcome : side.cause(state, heard, 0, p, successor[layout.locals() + p])
                    .tosses()) {
                coins.add(new Toss(state[StateLayout.ROUND], Pid.of(p), outcome));
            }
        }
        broken = new Induction.Broken(
                summary(),
                claim < 0 ? Violation.DEFINEDNESS : setup.claims().get(claim).name(),
                setup.protocol().fields().names(),
                state[StateLayout.ROUND],
                coordinator(state),
                values(state),
                inRound
                        ? Optional.of(HeardOfSets.of(
                                Arrays.stream(heard).mapToObj(PidSet::ofBits).toList()))
                        : Optional.empty(),
                coins,
                successor == null ? List.of() : values(successor));
        throw new Found();
    }

    private Optional<Pid> coordinator(int[] state) {
        return layout.coordinator() < 0 ? Optional.empty() : Optional.of(Pid.of(state[layout.coordinator()]));
    }

    private List<List<Object>> values(int[] state) {
        List<List<Object>> values = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            values.add(Arrays.asList(plan.locals().values(state[layout.locals() + p])));
        }
        return values;
    }

    private Induction.Summary summary() {
        return new Induction.Summary(
                setup.protocol().name(),
                "INDUCTIVE n=" + n + " values=" + setup.domain().size()
                        + (isBounded() ? " rounds=" + roundNumbers() : ""),
                domains,
                candidates,
                states,
                steps,
                Duration.ofNanos(System.nanoTime() - started));
    }
}
