/** Derives the result of a fold, as a term, from its step function. */
@NullMarked
package dev.earshot.verifier.bytecode.folds;

import org.jspecify.annotations.NullMarked;
