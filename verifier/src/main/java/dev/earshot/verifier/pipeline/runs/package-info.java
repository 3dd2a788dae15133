/** Searches runs from the initial states, with several engines in the order of one table. */
@NullMarked
package dev.earshot.verifier.pipeline.runs;

import org.jspecify.annotations.NullMarked;
