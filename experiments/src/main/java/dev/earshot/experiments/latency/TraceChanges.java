package dev.earshot.experiments.latency;

import org.jspecify.annotations.NullMarked;

/**
 * When the delay of a trace changes, in nanoseconds from its start.
 *
 * @param period after which the trace starts again
 */
@NullMarked
public record TraceChanges(long first, long last, long period) {}
