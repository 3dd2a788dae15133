/** Finds out whether the sizes that a model gives to some sets fit the Venn regions that a process can be in. */
@NullMarked
package dev.earshot.verifier.prove.reduction.regions;

import org.jspecify.annotations.NullMarked;
