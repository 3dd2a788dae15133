/** Replays the slots of a run of the log in lock-step, as runs of their protocol. */
@NullMarked
package dev.earshot.log.replay;

import org.jspecify.annotations.NullMarked;
