/** Measured delays, read from the files in which people have them. */
@NullMarked
package dev.earshot.experiments.latency;

import org.jspecify.annotations.NullMarked;
