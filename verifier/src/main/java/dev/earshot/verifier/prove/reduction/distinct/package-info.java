/** Numbers of distinct values: how a proof finds them in formulas, and what it knows of them. */
package dev.earshot.verifier.prove.reduction.distinct;
