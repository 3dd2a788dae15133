/** One member's process in one slot: the protocol's own code, driven round by round. */
@NullMarked
package dev.earshot.log.slot;

import org.jspecify.annotations.NullMarked;
