/** Reads collections and arrays, with the loops and streams over them. */
@NullMarked
package dev.earshot.verifier.bytecode.iteration;

import org.jspecify.annotations.NullMarked;
