package dev.earshot.experiments.run;

import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.specs.Pid;
import java.util.List;
import java.util.Optional;

/**
 * One run of a setting.
 *
 * @param setting the index of the setting
 * @param repetition which run of the setting, counted from 0
 * @param seed its seed
 * @param measured its figures
 * @param broken how a claim became false, if one did in a run on Akka that this very process made; a simulated run is
 *     run again for that ({@link ExperimentRunner#broken})
 * @param down the JVMs that were killed and were not back at its end; empty for a run that was read from a folder
 */
public record Run(
        int setting, int repetition, long seed, Measurements measured, Optional<BrokenRun> broken, List<Pid> down) {
    /** Copies the list. */
    public Run {
        down = List.copyOf(down);
    }

    /** A run of which only the figures are known. */
    public Run(int setting, int repetition, long seed, Measurements measured) {
        this(setting, repetition, seed, measured, Optional.empty(), List.of());
    }

    /** Whether it has the seed and the figures of a stored run. */
    boolean repeats(Run stored) {
        return seed == stored.seed && measured.repeats(stored.measured);
    }
}
