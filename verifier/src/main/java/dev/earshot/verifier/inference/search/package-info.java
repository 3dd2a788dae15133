/** Chooses invariants among the instances of templates, and writes them as Java. */
@NullMarked
package dev.earshot.verifier.inference.search;

import org.jspecify.annotations.NullMarked;
