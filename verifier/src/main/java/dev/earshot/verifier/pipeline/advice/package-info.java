/** Finds out why a claim is open, and what its author should do next. */
@NullMarked
package dev.earshot.verifier.pipeline.advice;

import org.jspecify.annotations.NullMarked;
