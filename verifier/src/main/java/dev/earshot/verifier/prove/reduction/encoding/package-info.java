/** The choice of axioms and triggers for a proof attempt, as data. */
@NullMarked
package dev.earshot.verifier.prove.reduction.encoding;

import org.jspecify.annotations.NullMarked;
