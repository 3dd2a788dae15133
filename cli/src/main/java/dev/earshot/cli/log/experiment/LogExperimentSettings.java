package dev.earshot.cli.log.experiment;

import dev.earshot.experiments.Parameters;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Network;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What all runs of an experiment share. Times are nanoseconds.
 *
 * @param sync the time of a sync; empty if the members keep the log in memory
 * @param duration how long commands arrive, from the founding of the log on
 * @param crash when the leader crashes, from the founding on
 */
record LogExperimentSettings(
        int n,
        Network network,
        Optional<Delay> sync,
        Parameters.Load load,
        long timeout,
        long duration,
        OptionalLong crash) {}
