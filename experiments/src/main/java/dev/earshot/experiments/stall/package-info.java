/** Searches for schedules under which a group stays undecided on a stable network, and explains undecided runs. */
@NullMarked
package dev.earshot.experiments.stall;

import org.jspecify.annotations.NullMarked;
