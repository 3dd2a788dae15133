package dev.earshot.verifier.pipeline.setup;

/**
 * What becomes of invariants that the specification lacks.
 */
public enum InferenceMode {
    /** They are not searched. */
    OFF,
    /** A short search names them in the advice on open claims. */
    SUGGEST,
    /** They are searched, proved and used. */
    PROVE
}
