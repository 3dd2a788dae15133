/** Generates the obligations of a transition system, and decides them with Z3. */
@NullMarked
package dev.earshot.verifier.prove;

import org.jspecify.annotations.NullMarked;
