/** Normal forms, which give equivalent ways of writing an algorithm the same sets and quantifiers. */
@NullMarked
package dev.earshot.verifier.prove.reduction.normal;

import org.jspecify.annotations.NullMarked;
