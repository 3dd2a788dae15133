/** Searches runs among a few blocks of equal processes, whose sizes are unknown. */
@NullMarked
package dev.earshot.verifier.refute.blocks;

import org.jspecify.annotations.NullMarked;
