/** Runs the tasks of a verification, and derives its report from their results. */
@NullMarked
package dev.earshot.verifier.pipeline;

import org.jspecify.annotations.NullMarked;
