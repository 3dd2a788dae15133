/** Derives the condition on the parameters under which an algorithm is safe. */
@NullMarked
package dev.earshot.verifier.variation.thresholds;

import org.jspecify.annotations.NullMarked;
