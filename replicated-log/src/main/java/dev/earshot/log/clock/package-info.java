/** The time in a log, which no minority of the clocks can move or stop. */
@NullMarked
package dev.earshot.log.clock;

import org.jspecify.annotations.NullMarked;
