/**
 * Searches for proofs and for runs against the claims, in the order of {@link
 * dev.earshot.verifier.pipeline.search.ProofStages}. It calls no claim proved.
 */
@NullMarked
package dev.earshot.verifier.pipeline.search;

import org.jspecify.annotations.NullMarked;
