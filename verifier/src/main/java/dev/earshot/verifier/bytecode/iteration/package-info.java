/** Reads loops, streams and the iterating methods of collections as folds. */
@NullMarked
package dev.earshot.verifier.bytecode.iteration;

import org.jspecify.annotations.NullMarked;
