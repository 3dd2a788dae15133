/** Interned, immutable, well-sorted logic: terms, sorts, symbols, and their printing. */
package dev.earshot.verifier.logic.formula;
