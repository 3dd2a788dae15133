/** Draws one answer on a termination claim from the searches of several groups. */
@NullMarked
package dev.earshot.verifier.explore.termination;

import org.jspecify.annotations.NullMarked;
