package dev.earshot.verifier.explore.search;

import dev.earshot.specs.Global;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * What can be said of a goal in a state in which some processes have crashed.
 *
 * <p>The goal is asked of the live processes alone. It does not say whether its {@code n()} includes the crashed ones: that
 * of "a majority has decided" does, and that of "n - 1 follow" does not. So it is asked with both numbers, and the answer
 * counts only if it is the same, and no crashed process was looked up.
 */
@NullMarked
enum GoalAfterCrashes {
    /** It holds of the live processes. */
    REACHED,

    /** It holds neither of the live processes nor of the whole group, so a replay of the run misses it too. */
    MISSED,

    /** It depends on the crashed processes, or on whether they count. */
    UNKNOWN;

    static <P extends RoundProcess<?, ?>> GoalAfterCrashes of(Prefixes<P> prefixes, PidSet live, int[] state) {
        return GoalAfterCrashes.<P>of(prefixes.plan.setup().n(), live, view -> prefixes.isGoal(state, view));
    }

    /** @param holdsOf whether the goal holds of a view of the state */
    static <P extends RoundProcess<?, ?>> GoalAfterCrashes of(
            int n, PidSet live, Predicate<UnaryOperator<Global<P>>> holdsOf) {
        if (live.size() == n) {
            return holdsOf.test(all -> all) ? REACHED : MISSED;
        }
        AtomicBoolean readsCrashed = new AtomicBoolean();
        Runnable onCrashed = () -> readsCrashed.set(true);
        boolean holds = holdsOf.test(all -> new LiveProcesses<>(all, live, n, onCrashed));
        if (holds != holdsOf.test(all -> new LiveProcesses<>(all, live, live.size(), onCrashed))
                || readsCrashed.get()) {
            return UNKNOWN;
        }
        if (holds) {
            return REACHED;
        }
        return holdsOf.test(all -> all) ? UNKNOWN : MISSED;
    }
}
