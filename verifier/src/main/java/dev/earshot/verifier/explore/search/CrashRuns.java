package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Executes runs in which some processes are crashed from the start, and the network is stable. */
@NullMarked
public final class CrashRuns {
    private CrashRuns() {}

    /**
     * A run with at most so many crashes that misses the goal, although the good rounds could begin at every turn.
     * A run that breaks an assumption, or whose code throws, does not count.
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> missingGoal(
            Protocol<P> protocol, GoodPhases<P> phases, int n, long crashes) {
        RoundOrder order = protocol.roundOrder();
        int rounds = order.opening() + n * order.perPhase() + phases.links().size();
        StateClaim<P> goal = phases.links().get(phases.links().size() - 1).claim();
        return IntStream.range(1, 1 << n)
                .mapToObj(PidSet::ofBits)
                .filter(live -> n - live.size() <= crashes)
                .map(live -> new Schedule(
                        protocol.type().getName(),
                        protocol.parameters(),
                        protocol.someInputs(n),
                        List.of(),
                        List.of(),
                        Collections.nCopies(rounds, HeardOfSets.same(n, live))))
                .filter(run -> misses(protocol, run, goal))
                .findFirst()
                .map(run -> Trace.execute(protocol, run, ""));
    }

    private static <P extends RoundProcess<?, ?>> boolean misses(
            Protocol<P> protocol, Schedule run, StateClaim<P> goal) {
        try {
            Lockstep<P> group = run.start(protocol);
            for (HeardOfSets heard : run.rounds()) {
                group.step(heard);
                GoalAfterCrashes reached = GoalAfterCrashes.<P>of(
                        run.n(),
                        heard.of(Pid.of(0)),
                        view -> ExecutedLasso.isAtGoal(all -> goal.holds(view.apply(all)), group));
                if (reached != GoalAfterCrashes.MISSED) {
                    return false;
                }
            }
            return run.brokenAssumption(protocol, protocol.spec().assumptions()).isEmpty();
        } catch (StepException | ProtocolException e) {
            return false;
        }
    }
}
