/** The untrusted search for the kernel's derivation of a clause. */
@NullMarked
package dev.earshot.verifier.prove.reduction.derivation;

import org.jspecify.annotations.NullMarked;
