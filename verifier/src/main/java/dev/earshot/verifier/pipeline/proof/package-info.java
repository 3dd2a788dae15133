/** Decides the proof obligations of one transition system. */
@NullMarked
package dev.earshot.verifier.pipeline.proof;

import org.jspecify.annotations.NullMarked;
