/** Finds invariants from which the claims of an algorithm follow. */
package dev.earshot.verifier.infer;
