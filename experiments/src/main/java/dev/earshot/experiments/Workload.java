package dev.earshot.experiments;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Which instances the runs of a setting have, and which of them are measured. The statistics need only this of a
 * setting, and no class, file or rule of the runtime goes into it.
 *
 * @param real whether the runs are in real time
 */
@NullMarked
public record Workload(Parameters.Load load, int instances, Duration limit, RunDesign design, boolean real) {}
