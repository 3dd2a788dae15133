/** Chooses instances of the kernel's lemmas on counts. A wrong choice can lose a proof, and cannot make one. */
@NullMarked
package dev.earshot.verifier.prove.reduction.lemmas;

import org.jspecify.annotations.NullMarked;
