package dev.earshot.experiments.stall;

import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.progress.PerfectRounds;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.StepException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs an algorithm in {@link PerfectRounds}. If these give no result, the algorithm itself blocks.
 *
 * @param <P> the processes
 */
final class PerfectRoundsCheck<P extends RoundProcess<?, ?>> {
    /** So many phases are tried, and as many more for each process. Coins may need most of them. */
    static final int PHASES = 20;

    private final Protocol<P> protocol;
    private final boolean mayTell;
    private final Map<List<Object>, Boolean> tolerated = new HashMap<>();

    /** @param mayTell whether the rules of the runtime let results be told */
    PerfectRoundsCheck(Protocol<P> protocol, boolean mayTell) {
        this.mayTell = mayTell;
        this.protocol = protocol;
    }

    /** Whether the others get results if these processes crash before they send anything. */
    boolean tolerates(List<Object> inputs, PidSet crashed) {
        PidSet live = PidSet.all(inputs.size()).minus(crashed);
        return tolerated.computeIfAbsent(
                List.of(inputs, crashed), key -> !live.isEmpty() && finishes(start(inputs), live));
    }

    /**
     * Those of the processes that compute no result themselves if nobody crashes. Nobody is named if such a run breaks
     * an assumption or throws, since it then shows nothing.
     */
    PidSet resultless(List<Object> inputs, PidSet processes) {
        HeardOfSets perfect = HeardOfSets.same(inputs.size(), PidSet.all(inputs.size()));
        PidSet resultless = processes;
        try {
            Lockstep<P> run = start(inputs);
            for (int left = rounds(run); left > 0 && !resultless.isEmpty(); left--) {
                run.step(perfect);
                if (!keptAssumptions(run)) {
                    return PidSet.empty();
                }
                for (Pid p : processes) {
                    resultless = run.output(p).isPresent() ? resultless.without(p) : resultless;
                }
            }
            return resultless;
        } catch (StepException e) {
            return PidSet.empty();
        }
    }

    private Lockstep<P> start(List<Object> inputs) {
        return Lockstep.start(protocol, inputs, Coordinators.rotating(inputs.size()), RecordedCoins.seeded(0));
    }

    private int rounds(Lockstep<P> run) {
        return PHASES * (run.n() + 1) * protocol.rounds().size();
    }

    private boolean keptAssumptions(Lockstep<P> run) {
        return protocol.spec().assumptions().stream().allMatch(it -> it.allows(run.before()));
    }

    /** Whether the live processes would get results, if the run went on with perfect rounds. */
    boolean wouldFinish(RunRecord record, PidSet live) {
        try {
            return finishes(record.toSchedule().execute(protocol), live);
        } catch (StepException e) {
            // only a round that no process has really done can throw here
            return false;
        }
    }

    private boolean finishes(Lockstep<P> run, PidSet live) {
        try {
            return PerfectRounds.reach(run, live, rounds(run), () -> hasResults(run, live));
        } catch (StepException e) {
            // a real run shows that, with its line
            return true;
        }
    }

    private boolean hasResults(Lockstep<P> run, PidSet live) {
        long count = live.stream().filter(p -> run.output(p).isPresent()).count();
        return count == live.size()
                || (count > 0 && mayTell && protocol.telling().isOn());
    }
}
