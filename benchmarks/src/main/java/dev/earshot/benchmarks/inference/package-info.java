/** Measures what {@code verify} proves without auxiliary invariants, and at what cost. */
@NullMarked
package dev.earshot.benchmarks.inference;

import org.jspecify.annotations.NullMarked;
