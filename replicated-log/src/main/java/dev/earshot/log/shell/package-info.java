/** Runs the deterministic host on a thread, with a clock, a store and a transport. */
@NullMarked
package dev.earshot.log.shell;

import org.jspecify.annotations.NullMarked;
