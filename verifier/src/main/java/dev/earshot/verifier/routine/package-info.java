/** Guesses the invariants that authors need not state, and keeps those that are needed and proved. */
@NullMarked
package dev.earshot.verifier.routine;

import org.jspecify.annotations.NullMarked;
