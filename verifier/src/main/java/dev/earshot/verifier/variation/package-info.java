/** Asks one question many times: with other parameters, with weaker assumptions, or with other seeds of the solver. */
package dev.earshot.verifier.variation;
