/** The strategies by which a proof is searched, in the order in which they are tried. */
@NullMarked
package dev.earshot.verifier.prove.smt.strategy;

import org.jspecify.annotations.NullMarked;
