/** Repeated questions about one algorithm: what follows from which invariants, and in which groups. */
package dev.earshot.verifier.prove.session;
