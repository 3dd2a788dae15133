/** Searches a range of one number for the lowest latency. */
@NullMarked
package dev.earshot.runtime.experiment.tune;

import org.jspecify.annotations.NullMarked;
