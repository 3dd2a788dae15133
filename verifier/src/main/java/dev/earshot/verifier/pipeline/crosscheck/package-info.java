/**
 * Checks proofs by means that do not rest on them. {@link dev.earshot.verifier.pipeline.crosscheck.RequiredCheck} is the table
 * of these cross-checks.
 */
@NullMarked
package dev.earshot.verifier.pipeline.crosscheck;

import org.jspecify.annotations.NullMarked;
