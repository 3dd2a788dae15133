package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * Computes the representative of a class of equivalent states. One per thread.
 *
 * @param <P> the process
 */
public final class Canonical<P extends RoundProcess<?, ?>> {
    private final SharedDecision decision;
    private final ForgottenFields forgotten;
    private final BallotRanks ballots;
    private final PhaseClocks<P> clocks;
    private final ValueSymmetry<P> values;
    private final Symmetry<P> symmetry;
    private final int n;
    private final int[] permuted;
    private final int[] least;
    private final int[] otherNames;
    private final VectorTable different;

    /** @param symmetry how processes are renamed, or null if they are not */
    public Canonical(SearchSpace<P> plan, Symmetry<P> symmetry) {
        this(plan, plan.layout(), true, symmetry);
    }

    /** @param abstracts whether fields are changed besides names and values; not for states that are stored already */
    private Canonical(SearchSpace<P> plan, StateLayout layout, boolean abstracts, Symmetry<P> symmetry) {
        this.decision = abstracts && plan.decision() >= 0 ? new SharedDecision(plan) : null;
        this.forgotten = abstracts && plan.forgetsFields() ? new ForgottenFields(plan) : null;
        this.ballots = abstracts && plan.ballots() != null ? new BallotRanks(plan) : null;
        this.clocks = abstracts && plan.clocks() != null ? new PhaseClocks<>(plan, plan.clocks()) : null;
        this.values = ValueSymmetry.of(plan, layout);
        this.symmetry = symmetry;
        this.n = plan.setup().n();
        this.permuted = new int[layout.width()];
        this.least = new int[layout.width()];
        this.otherNames = new int[n];
        this.different = new VectorTable(layout.width());
    }

    /** The same for states without initial ones, whose clocks are normal already. */
    public static <P extends RoundProcess<?, ?>> Canonical<P> withoutInitials(SearchSpace<P> plan) {
        StateLayout plain = plan.layout().withoutInitials();
        return new Canonical<>(plan, plain, false, plan.symmetric() ? new Symmetry<>(plan, plain, null) : null);
    }

    /** Whether every state stands for itself. */
    public boolean isTrivial() {
        return decision == null
                && forgotten == null
                && ballots == null
                && clocks == null
                && symmetry == null
                && values == null;
    }

    /**
     * Changes the state to its representative.
     *
     * @param names receives the new names of the processes; not where values are permuted
     */
    public void make(int[] state, int[] names) {
        if (decision != null) {
            decision.share(state);
        }
        if (forgotten != null) {
            forgotten.reset(state);
        }
        if (ballots != null) {
            ballots.normalise(state);
        }
        if (clocks != null) {
            clocks.normalise(state);
        }
        if (values != null) {
            makeLeast(state);
        } else {
            rename(state, names);
        }
    }

    private void rename(int[] state, int[] names) {
        if (symmetry != null) {
            symmetry.canonical(state, names);
        } else {
            for (int p = 0; p < n; p++) {
                names[p] = p;
            }
        }
    }

    /** Of the state under all permutations of values, renamed, takes the first one. */
    private void makeLeast(int[] state) {
        System.arraycopy(state, 0, least, 0, least.length);
        rename(least, otherNames);
        for (int k = 0; k < values.size(); k++) {
            values.permute(state, k, permuted);
            rename(permuted, otherNames);
            if (Arrays.compare(permuted, least) < 0) {
                System.arraycopy(permuted, 0, least, 0, least.length);
            }
        }
        System.arraycopy(least, 0, state, 0, least.length);
    }

    /** The number of states for which this canonical one stands, clocks aside. */
    public BigInteger orbit(int[] state) {
        if (values == null) {
            return renamings(state);
        }
        BigInteger size = BigInteger.ZERO;
        different.clear();
        for (int k = -1; k < values.size(); k++) {
            System.arraycopy(state, 0, permuted, 0, permuted.length);
            if (k >= 0) {
                values.permute(state, k, permuted);
            }
            rename(permuted, otherNames);
            if (different.add(permuted) >= 0) {
                size = size.add(renamings(permuted));
            }
        }
        return size;
    }

    private BigInteger renamings(int[] state) {
        return symmetry == null ? BigInteger.ONE : symmetry.orbit(state);
    }
}
