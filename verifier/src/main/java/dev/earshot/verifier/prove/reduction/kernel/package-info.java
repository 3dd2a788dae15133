/** The trusted rules by which the clauses of a proof are derived from its premises. */
@NullMarked
package dev.earshot.verifier.prove.reduction.kernel;

import org.jspecify.annotations.NullMarked;
