package dev.earshot.experiments.latency;

import org.jspecify.annotations.NullMarked;

/** What the statistics of a study must know about a model of delays. Rows store the names. */
@NullMarked
public enum DelayTrait {
    /** A rare message may take far longer than all that the runs have seen. */
    LONG_TAIL,
    /** Each link has delays of its own, which may be samples with a long tail. */
    MATRIX,
    /** It replays a trace. */
    TRACE,
    /** Each run meets another part of a trace, which may be slow throughout. */
    RANDOM_START,
    /** No option says where runs start in a trace, so they must meet all of it. */
    WHOLE_TRACE,
    /** Each message took the next row of a trace. Only studies up to 0.10.0 did that. */
    BY_ROWS
}
