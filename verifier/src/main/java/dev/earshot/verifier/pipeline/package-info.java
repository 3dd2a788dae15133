/**
 * Runs the stages of a verification, from the class files to the report. Begin with {@link
 * dev.earshot.verifier.pipeline.VerificationPipeline}; {@link dev.earshot.verifier.pipeline.verdicts.ProofGate} says what {@code PROVED}
 * requires.
 */
@NullMarked
package dev.earshot.verifier.pipeline;

import org.jspecify.annotations.NullMarked;
