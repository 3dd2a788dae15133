/** Hashes of terms that are the same in every JVM. */
package dev.earshot.verifier.logic.formula.fingerprint;
