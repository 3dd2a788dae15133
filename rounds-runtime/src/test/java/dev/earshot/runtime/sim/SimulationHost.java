package dev.earshot.runtime.sim;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.DetectorHost;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A simulation in which a message takes a millisecond. */
@NullMarked
public final class SimulationHost implements DetectorHost {
    private final Simulation<ToyLastVoting<Integer>> simulation;

    /** Its processes recover from journals, or else restart without their state. */
    public SimulationHost(boolean hasJournals) {
        Faults faults = Faults.seeded(1).delay(Delay.of(Duration.ofMillis(1)));
        if (hasJournals) {
            faults.journals(Delay.of(Duration.ofMillis(1)));
        }
        RoundPolicy policy = RoundPolicy.timeout(Duration.ofMillis(100));
        simulation = new Simulation<>(Protocol.of(ToyLastVoting<Integer>::new), 3, policy, faults, 0);
    }

    @Override
    public List<PidSet> suspectedAfter(int millis) {
        long end = simulation.now() + Duration.ofMillis(millis).toNanos();
        simulation.at(end, () -> {});
        while (simulation.advance(end)) {
            // only heartbeats happen
        }
        return IntStream.range(0, 3).mapToObj(simulation::suspected).toList();
    }

    @Override
    public void crash(int process) {
        simulation.crash(process);
    }

    @Override
    public void restart(int process) {
        simulation.restart(process);
    }

    @Override
    public void pause(int process, long nanos) {
        simulation.pause(process, nanos);
    }

    @Override
    public Faults faults() {
        return simulation.faults();
    }
}
