package dev.earshot.runtime.progress;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Lock-step rounds in which every process hears exactly the live ones. They are what the runtime promises. */
@NullMarked
public final class PerfectRounds {
    private PerfectRounds() {}

    /**
     * Whether the run reaches the goal within so many further rounds. The goal is tested once in each state. It is not
     * reached if the live processes are too few for what the algorithm enforces or assumes.
     */
    public static <P extends RoundProcess<?, ?>> boolean reach(
            Lockstep<P> run, PidSet live, int rounds, BooleanSupplier goal) {
        HeardOfSets perfect = HeardOfSets.same(run.n(), live);
        for (int left = rounds; !goal.getAsBoolean(); left--) {
            if (left == 0 || !mayClose(run, live)) {
                return false;
            }
            run.step(perfect);
            if (!run.protocol().spec().assumptions().stream().allMatch(run::keeps)) {
                return false;
            }
        }
        return true;
    }

    private static <P extends RoundProcess<?, ?>> boolean mayClose(Lockstep<P> run, PidSet live) {
        return run.protocol().spec().enforced().stream()
                .allMatch(it ->
                        live.stream().allMatch(p -> it.claim().holds(run.now().at(p), live.size())));
    }
}
