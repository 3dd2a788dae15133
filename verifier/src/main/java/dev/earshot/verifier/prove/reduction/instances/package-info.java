/** Chooses the instances of quantifiers and of counting arguments that a model of the instances so far violates. */
@NullMarked
package dev.earshot.verifier.prove.reduction.instances;

import org.jspecify.annotations.NullMarked;
