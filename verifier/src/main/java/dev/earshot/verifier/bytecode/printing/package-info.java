/** Reads prints and log calls, which must not affect a run. */
@NullMarked
package dev.earshot.verifier.bytecode.printing;

import org.jspecify.annotations.NullMarked;
