/** The baseline of the explorer: a search that is written by hand for one algorithm. */
@NullMarked
package dev.earshot.benchmarks.explorer;

import org.jspecify.annotations.NullMarked;
