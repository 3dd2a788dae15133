/** Boolean circuits over linear inequalities, built and evaluated without a solver. */
@NullMarked
package dev.earshot.verifier.prove.smt.circuit;

import org.jspecify.annotations.NullMarked;
