/** Searches small groups for the weakest good rounds that lead to a goal. It proves nothing. */
@NullMarked
package dev.earshot.verifier.pipeline.derivation.search;

import org.jspecify.annotations.NullMarked;
