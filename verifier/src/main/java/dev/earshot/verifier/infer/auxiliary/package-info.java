/** Guesses the invariants that authors need not state, and keeps those that are needed and proved. */
@NullMarked
package dev.earshot.verifier.infer.auxiliary;

import org.jspecify.annotations.NullMarked;
