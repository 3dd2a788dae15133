package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps which value is decided, and not who has decided it: once a process has decided, all have its decision.
 * {@link DecisionUse} says when that is sound. One per thread.
 */
@NullMarked
public final class SharedDecision {
    private static final int NONE = 0;

    private final int field;
    private final LocalStates locals;
    private final StateLayout layout;
    /** The decisions met, by number; the first is the empty one. */
    private final List<Object> decisions = new ArrayList<>(List.of(Optional.empty()));

    private final Map<Object, Integer> numbers = new HashMap<>(Map.of(Content.key(Optional.empty()), NONE));
    /** By local state, one more than the number of its decision; 0 if that is not known. */
    private int[] decided = new int[64];
    /** By the number of a decision and a local state, one more than the local state with that decision. */
    private final List<int[]> replaced = new ArrayList<>(List.of(new int[64]));

    /** For a plan that has a decision. */
    public SharedDecision(SearchSpace<?> plan) {
        this.field = plan.decision();
        this.locals = plan.locals();
        this.layout = plan.layout();
    }

    /**
     * Gives every process the decision of any.
     *
     * @throws Refinement if there are two
     */
    void share(int[] state) {
        int shared = NONE;
        for (int p = 0; p < layout.n(); p++) {
            int own = decisionOf(state[layout.locals() + p]);
            if (own != NONE && shared != NONE && own != shared) {
                throw Refinement.decisionsApart("two values may be decided");
            }
            shared = Math.max(shared, own);
        }
        if (shared != NONE) {
            giveAll(state, shared);
        }
    }

    /** Takes every decision away, which is the worst case for a claim that all will decide. */
    public void erase(int[] state) {
        giveAll(state, NONE);
    }

    private void giveAll(int[] state, int decision) {
        for (int at = layout.locals(); at < layout.locals() + layout.n(); at++) {
            int local = state[at];
            int[] known = replaced.get(decision);
            if (local >= known.length) {
                known = Arrays.copyOf(known, 2 * local);
                replaced.set(decision, known);
            }
            if (known[local] == 0) {
                Object[] values = locals.values(local).clone();
                values[field] = decisions.get(decision);
                known[local] = 1 + locals.id(values);
            }
            state[at] = known[local] - 1;
        }
    }

    private int decisionOf(int local) {
        if (local >= decided.length) {
            decided = Arrays.copyOf(decided, 2 * local);
        }
        if (decided[local] == 0) {
            decided[local] = 1 + number(locals.values(local)[field]);
        }
        return decided[local] - 1;
    }

    private int number(Object decision) {
        return numbers.computeIfAbsent(Content.key(decision), key -> {
            if (CompositeValues.any(decision, Mutability::canChange)) {
                // another field may hold the same object, and change the decision of one process only
                throw Refinement.decisionsApart("a decision is an object that can change");
            }
            decisions.add(decision);
            replaced.add(new int[64]);
            return decisions.size() - 1;
        });
    }
}
