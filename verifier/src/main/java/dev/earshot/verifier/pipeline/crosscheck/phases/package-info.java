/** Compares composed obligations with the single rounds that they are made of. */
@NullMarked
package dev.earshot.verifier.pipeline.crosscheck.phases;

import org.jspecify.annotations.NullMarked;
