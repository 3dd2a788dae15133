package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The first part of a frame that is no hello: the start of the sender, and the position of its journal on which the frame
 * depends.
 *
 * @hidden
 */
@Internal
@NullMarked
public record SenderJournalPosition(long id, long position) implements Frame.Extension {}
