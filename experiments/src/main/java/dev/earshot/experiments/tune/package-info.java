/** Searches a range of one number for the lowest latency. */
@NullMarked
package dev.earshot.experiments.tune;

import org.jspecify.annotations.NullMarked;
