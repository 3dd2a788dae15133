/** Runs the log under faults in virtual time, as a function of a seed. */
@NullMarked
package dev.earshot.log.simulation;

import org.jspecify.annotations.NullMarked;
