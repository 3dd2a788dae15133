/** Finds out why a claim is open, and what its author should do next. */
@NullMarked
package dev.earshot.verifier.advice;

import org.jspecify.annotations.NullMarked;
