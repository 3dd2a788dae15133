/** Prints a transition system as TLA+ modules that TLC can check. {@link dev.earshot.verifier.tla.TlaExport} is the entry. */
@NullMarked
package dev.earshot.verifier.tla;

import org.jspecify.annotations.NullMarked;
