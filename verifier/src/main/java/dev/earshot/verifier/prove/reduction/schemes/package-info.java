/** The formulas whose ground instances a refutation by models may use, each with its derivation for the kernel. */
@NullMarked
package dev.earshot.verifier.prove.reduction.schemes;

import org.jspecify.annotations.NullMarked;
