/** Proves the good rounds that a search has derived, and puts the answer together. */
@NullMarked
package dev.earshot.verifier.pipeline.derivation;

import org.jspecify.annotations.NullMarked;
