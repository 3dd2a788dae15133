/** What terms mean on finite structures: values, and the evaluation of a term. */
package dev.earshot.verifier.logic.formula.structure;
