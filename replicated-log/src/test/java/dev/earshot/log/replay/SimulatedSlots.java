package dev.earshot.log.replay;

import dev.earshot.log.replay.Recording.Count;
import dev.earshot.log.simulation.Algorithm;
import dev.earshot.log.simulation.Simulation;
import dev.earshot.log.simulation.Violation;
import java.util.EnumMap;
import java.util.Map;

/** Replays the slots of seeded runs. Whether the runs pass their own checks is the simulation's test. */
public final class SimulatedSlots {
    private SimulatedSlots() {}

    /** {@code ALGORITHM FIRST RUNS} prints the counts of {@link #replay}. */
    public static void main(String[] arguments) {
        System.out.println(replay(arguments[0], Long.parseLong(arguments[1]), Integer.parseInt(arguments[2])));
    }

    /**
     * Replays so many runs of the {@link Algorithm} of this name, with the seeds from the first on that pick it.
     *
     * @throws AssertionError that names the seed, for the first {@link Mismatch}
     */
    public static Map<Count, Long> replay(String algorithm, long first, int runs) {
        Map<Count, Long> counts = new EnumMap<>(Count.class);
        int done = 0;
        for (long seed = first; done < runs; seed++) {
            Recording recording = new Recording();
            Simulation simulation = new Simulation(seed, recording::observer, null);
            if (simulation.isBrief() || simulation.algorithm() != Algorithm.valueOf(algorithm)) {
                continue;
            }
            done++;
            try {
                simulation.run();
            } catch (Violation ended) {
                // the slots up to there still have to be runs of the protocol
            }
            try {
                recording.replay(simulation.algorithm().protocol(), counts);
            } catch (Mismatch mismatch) {
                throw new AssertionError("seed " + seed + ", " + mismatch.getMessage(), mismatch);
            }
        }
        return counts;
    }
}
