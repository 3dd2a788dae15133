package dev.earshot.verifier.reduction;

import dev.earshot.specs.api.Internal;

/**
 * Something to be proved: a leaf, or any of several alternatives.
 *
 * @hidden
 */
@Internal
public sealed interface Task permits Leaf, Choice {}
