/** Tells an author why a claim is open, and what to do next. It reads verdicts, and decides none. */
@NullMarked
package dev.earshot.verifier.pipeline.advice;

import org.jspecify.annotations.NullMarked;
