/** Measures the replicated log, alone and beside other libraries. */
@NullMarked
package dev.earshot.benchmarks.log;

import org.jspecify.annotations.NullMarked;
