package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.verifier.explore.claims.BallotTrial;
import dev.earshot.verifier.explore.claims.ClaimChecks;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.claims.TrialSample;
import dev.earshot.verifier.explore.hearing.DoneProducts;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.state.Visited;
import dev.earshot.verifier.explore.step.EnoughTrial;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Moves;
import dev.earshot.verifier.explore.symmetry.Canonical;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import dev.earshot.verifier.explore.symmetry.Symmetry;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.math.BigInteger;
import java.util.List;

/**
 * What one thread of a search works with.
 *
 * @param <P> the process
 */
final class SearchContext<P extends RoundProcess<?, ?>> {
    /** The number of successors between two checks for cancellation; a state may have millions. */
    private static final int STEPS_UNTIL_CHECKED = 1_000;
    /** To store, check and later expand a new state takes about as long as so many successors. */
    private static final int NEW_STATE = 2;

    private final Setup<P> setup;
    private final SearchSpace<P> plan;
    private final StateLayout layout;
    private final Visited visited;
    private final Visited.Adder adder;
    private final Visited.Adder counter;
    private final Findings findings;
    private final HeardOfAssignments<P> hearing;
    private final Symmetry<P> symmetry;
    private final Canonical<P> plainRepresentative;
    private final Canonical<P> representative;
    private final ClockTrial<P> clocks;
    private final BallotTrial<P> ballots;
    private final TrialSample sample;
    private final ClaimChecks<P> checks;
    private final EnoughTrial<P> waiting;
    /** How values are permuted, or null if they are not. */
    private final ValueSymmetry<P> values;

    private final int[] permuted;
    final LocalStep<P> step;
    final Expander<P> expander;

    private final int[] state;
    private final int[] canonical;
    private final int[] plain;
    private final int[] names;
    private final VectorTable seen;
    private final DoneProducts done;
    private final Sink sink = new Sink();
    /** Counts states as they are met, where only their fingerprints are kept; else null. */
    private final Visited.Adder met;

    private volatile long bytes;
    private BigInteger states = BigInteger.ZERO;
    private long orbits;
    private long transitions;
    private int steps;
    private long successors;
    private long stored;
    private volatile long effort;
    private volatile long effortOfUpdates;

    /**
     * @param visited the states met
     * @param counted the states without their initial ones whose transitions were counted, or null if the same
     * @param met the states without their initial ones that were met, if they are to be counted at once, or null
     * @param done the products whose successors are all in {@code visited}
     */
    SearchContext(
            SearchSpace<P> plan,
            List<Assumption<P>> conditions,
            Visited visited,
            Visited counted,
            Visited met,
            DoneProducts done,
            Findings findings) {
        this.plan = plan;
        this.setup = plan.setup();
        this.layout = plan.layout();
        this.visited = visited;
        this.adder = visited.new Adder();
        this.counter = counted == null ? null : counted.new Adder();
        this.met = met == null ? null : met.new Adder();
        this.findings = findings;
        this.step = LocalStep.of(plan);
        this.symmetry = plan.symmetric() ? new Symmetry<>(plan, layout, step) : null;
        this.waiting = new EnoughTrial<>(plan, step, symmetry == null ? List.of() : symmetry.renamings());
        this.values = ValueSymmetry.of(plan, layout.withoutInitials());
        this.permuted = new int[layout.width()];
        this.plainRepresentative = Canonical.withoutInitials(plan);
        this.clocks = plan.clocks() == null ? null : new ClockTrial<>(plan, plan.clocks(), step);
        this.ballots = plan.ballots() == null ? null : new BallotTrial<>(plan, step);
        this.sample = new TrialSample(layout);
        this.representative = new Canonical<>(plan, symmetry);
        this.expander = new Expander<>(plan, step, symmetry);
        this.hearing = new HeardOfAssignments<>(plan, conditions);
        if (plan.symmetric()) {
            hearing.refuseUnlike(plan.triesClaims());
        }
        this.checks = new ClaimChecks<>(plan, findings);
        this.state = new int[layout.width()];
        this.canonical = new int[layout.width()];
        this.plain = new int[layout.withoutInitials().width()];
        this.names = new int[setup.n()];
        this.seen = new VectorTable(plain.length);
        this.done = done;
    }

    private final class Sink implements Expander.Sink {
        private int depth;
        private boolean counts;
        private boolean distinct;
        /** Whether the state has any successor, or code that throws. */
        private boolean moves;
        /** The product that is being expanded, if it is of use to know that it is done; else null. */
        private long[] expanded;

        @Override
        public boolean knows(Moves[] choices) {
            expanded = distinct ? DoneProducts.of(choices) : null;
            if (expanded == null || !done.contain(state, expanded) || !checks.knowsSteps(state, choices, symmetry)) {
                return false;
            }
            moves = true;
            expanded = null;
            transitions += counts ? expander.combinations() : 0;
            return true;
        }

        @Override
        public void next(int[] successor, int changed) {
            if (++steps >= STEPS_UNTIL_CHECKED) {
                int spent = steps;
                steps = 0;
                plan.deadline().spend(spent);
            }
            successors++;
            moves = true;
            if (checks.speaksOfSteps()) {
                steps += checks.onStep(state, successor, changed, expander, depth, symmetry);
            }
            int[] found = successor;
            int from = changed;
            if (!representative.isTrivial()) {
                System.arraycopy(successor, 0, canonical, 0, canonical.length);
                representative.make(canonical, names);
                found = canonical;
                from = 0;
            }
            if (counts && (distinct || seen.add(plain(found)) >= 0)) {
                transitions++;
            }
            if (adder.add(found, from)) {
                check(found, depth);
            }
        }

        @Override
        public void undefined() {
            moves = true;
            findings.undefined(depth);
        }
    }

    /** The state without the initial states, in its canonical form. */
    private int[] plain(int[] of) {
        System.arraycopy(of, 0, plain, 0, plain.length);
        if (!plainRepresentative.isTrivial()) {
            plainRepresentative.make(plain, names);
        }
        return plain;
    }

    private void check(int[] found, int depth) {
        stored++;
        if (met != null && met.add(plain(found), 0)) {
            orbits++;
            states = states.add(plainRepresentative.orbit(plain));
        }
        checks.onState(found, depth, symmetry);
    }

    /** Adds an initial state. */
    void start(int[] initial) {
        System.arraycopy(initial, 0, canonical, 0, canonical.length);
        representative.make(canonical, names);
        if (adder.add(canonical, 0)) {
            check(canonical, 0);
        }
    }

    /**
     * Adds the successors of a state of the frontier, which was reached after {@code depth - 1} rounds.
     *
     * @param samples whether the trials of timestamps and ballots may leave the state out
     */
    void expand(Visited.Frontier frontier, int index, int depth, boolean samples) {
        visited.get(frontier, index, state);
        List<Product> products = hearing.of(state);
        hearing.tryValues(state, products);
        sink.depth = depth;
        sink.counts = counter == null || counter.add(plain(state), 0);
        sink.distinct = representative.isTrivial()
                && layout.alive() < 0
                && !plan.kept().heard()
                && products.size() <= 1
                && products.stream().noneMatch(Product::meeting);
        sink.expanded = null;
        sink.moves = false;
        seen.clear();
        expander.expand(state, products, sink);
        askWaiting();
        if (!sink.moves) {
            findings.stuck(depth - 1);
        }
        if (sink.expanded != null) {
            done.add(state, sink.expanded);
        }
        if ((clocks != null || ballots != null) && (sample.includes(state, index) || !samples)) {
            tryNumbers();
        }
    }

    private void tryNumbers() {
        if (clocks != null && !clocks.holdsFor(state)) {
            throw new PhaseClocks.NotAClock();
        }
        if (ballots != null && !ballots.holdsFor(state)) {
            throw new Refinement(Refinement.What.BALLOTS, "a trial showed that the gaps between them matter");
        }
    }

    /**
     * Asks the processes of the state whether they have heard enough, and those of the states for which it stands. To
     * be called when it is tried that processes and values are alike in it.
     */
    private void askWaiting() {
        waiting.ask(state);
        for (int k = 0; values != null && k < values.size(); k++) {
            values.permute(state, k, permuted);
            waiting.ask(permuted);
        }
    }

    /** Counts what this thread remembers, for others to read. */
    void weigh() {
        effort = successors + NEW_STATE * stored;
        // an update takes about as long as one successor for each value that its state holds
        effortOfUpdates = plan.locals().meanValues() * step.executions();
        bytes = step.bytes()
                + expander.bytes()
                + checks.bytes()
                + hearing.bytes()
                + waiting.bytes()
                + (symmetry == null ? 0 : symmetry.bytes());
    }

    /** The successors that this thread had listed when it was weighed last, and its new states at their price. */
    long effort() {
        return effort;
    }

    /** The updates that it had executed by then, at their price. */
    long effortOfUpdates() {
        return effortOfUpdates;
    }

    /** What this thread remembered when it was weighed last. */
    long bytes() {
        return bytes;
    }

    BigInteger states() {
        return states;
    }

    long orbits() {
        return orbits;
    }

    long transitions() {
        return transitions;
    }
}
