/** Asks one question many times: with other parameters, or with other seeds of the solver. */
package dev.earshot.verifier.variation;
