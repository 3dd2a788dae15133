/** Carries the proofs of parts over to their sequence. */
@NullMarked
package dev.earshot.verifier.pipeline.composition;

import org.jspecify.annotations.NullMarked;
