package dev.earshot.verifier.pipeline.setup;

import org.jspecify.annotations.NullMarked;

/** What a verification finds out about termination, besides its verdicts. */
@NullMarked
public enum TerminationHelp {
    NONE,
    /** Whether more good rounds would help a refuted termination. */
    DIAGNOSIS,
    /** Also which good rounds suffice, where none are claimed or those claimed are too weak. */
    DERIVATION
}
