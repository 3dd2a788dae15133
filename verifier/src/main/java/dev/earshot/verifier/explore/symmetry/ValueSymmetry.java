package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Permutations;
import java.util.Arrays;

/**
 * States with their values permuted, or the names of processes inside their fields. Only for algorithms that cannot tell
 * these apart, which is tested during the search.
 *
 * @param <P> the process
 */
public final class ValueSymmetry<P extends RoundProcess<?, ?>> {
    private final Permutations values;
    private final boolean permutesNames;
    private final StateLayout layout;
    /** By permutation and class of initial states, the class of the permuted ones; null without classes. */
    private final int[][] movedClasses;

    private ValueSymmetry(SearchSpace<P> plan, StateLayout layout) {
        this.values = Permutations.of(plan);
        this.permutesNames = plan.permutesNames();
        this.layout = layout;
        this.movedClasses = layout.initialClass() < 0 ? null : movedClasses(plan);
    }

    /** How values are permuted in states laid out like this, or null if they are not. */
    public static <P extends RoundProcess<?, ?>> ValueSymmetry<P> of(SearchSpace<P> plan, StateLayout layout) {
        return plan.permutesValues() || plan.permutesNames() ? new ValueSymmetry<>(plan, layout) : null;
    }

    /** Checks besides that classes of initial states are permuted as a whole. */
    private int[][] movedClasses(SearchSpace<P> plan) {
        int[][] classes = new int[values.size()][plan.classes().count()];
        int n = layout.n();
        for (int k = 0; k < values.size(); k++) {
            int permutation = k;
            Arrays.fill(classes[k], -1);
            InitialStates.each(plan, LocalStep.withoutTrials(plan), initial -> {
                int[] image = new int[n];
                for (int p = 0; p < n; p++) {
                    image[values.process(permutation, p)] = values.local(permutation, initial[layout.locals() + p]);
                }
                int from = initial[layout.initialClass()];
                int to = plan.classes().classOf(image);
                if (classes[permutation][from] >= 0 && classes[permutation][from] != to) {
                    throw Refinement.valuesApart("what claims see of the initial state");
                }
                classes[permutation][from] = to;
            });
        }
        return classes;
    }

    /** The number of permutations, the identity not counted. */
    public int size() {
        return values.size();
    }

    /** The state with its values permuted. */
    public void permute(int[] state, int permutation, int[] into) {
        System.arraycopy(state, 0, into, 0, layout.width());
        for (int p = 0; p < layout.n(); p++) {
            int name = values.process(permutation, p);
            into[layout.locals() + name] = values.local(permutation, state[layout.locals() + p]);
            if (layout.initials() >= 0) {
                into[layout.initials() + name] = values.local(permutation, state[layout.initials() + p]);
            }
        }
        if (permutesNames && layout.coordinator() >= 0) {
            into[layout.coordinator()] = values.process(permutation, state[layout.coordinator()]);
        }
        if (permutesNames && layout.alive() >= 0) {
            into[layout.alive()] = 0;
            for (int p = 0; p < layout.n(); p++) {
                into[layout.alive()] |= (state[layout.alive()] >>> p & 1) << values.process(permutation, p);
            }
        }
        if (movedClasses != null) {
            into[layout.initialClass()] = movedClasses[permutation][state[layout.initialClass()]];
        }
    }

    /** The new index of a process; -1 stays. */
    public int process(int permutation, int p) {
        return values.process(permutation, p);
    }

    /** The local state with its values permuted. */
    public int local(int permutation, int local) {
        return values.local(permutation, local);
    }
}
