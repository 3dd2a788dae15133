package dev.earshot.verifier.explore.step;

import dev.earshot.verifier.explore.state.SearchSpace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A group of permutations of states, without the identity. The search runs all that it meets under each of them, and gives
 * them up if an outcome is not the permuted one. One per thread.
 */
@NullMarked
public sealed interface Permutations permits ValuePermutations, NamePermutations {
    /** Those of the plan, or null if it has none. */
    static @Nullable Permutations of(SearchSpace<?> plan) {
        if (plan.permutesNames()) {
            return new NamePermutations(plan);
        }
        return plan.permutesValues() ? new ValuePermutations<>(plan) : null;
    }

    /** Their number. */
    int size();

    /** The permuted local state. */
    int local(int permutation, int local);

    /** The permuted message. */
    Object message(int permutation, Object message);

    /** The new index of a process; -1 stays. */
    int process(int permutation, int p);
}
