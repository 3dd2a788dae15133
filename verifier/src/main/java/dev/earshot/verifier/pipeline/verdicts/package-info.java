/**
 * Says when a claim is {@code PROVED}. {@link dev.earshot.verifier.pipeline.verdicts.ProofGate} lists the conditions,
 * and {@link dev.earshot.verifier.pipeline.verdicts.ClaimVerdicts} applies them.
 *
 * <p>The inputs are the solver's decisions on obligations, executed runs, and the results of the cross-checks. Nothing
 * here depends on how they were searched, or on any advice.
 */
@NullMarked
package dev.earshot.verifier.pipeline.verdicts;

import org.jspecify.annotations.NullMarked;
