/**
 * Checks proofs by means that do not rest on them. {@link dev.earshot.verifier.crosscheck.RequiredCheck} is the table
 * of these cross-checks.
 */
@NullMarked
package dev.earshot.verifier.crosscheck;

import org.jspecify.annotations.NullMarked;
