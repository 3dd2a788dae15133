package dev.earshot.runtime.policy;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * What a synchroniser sends. It travels as a payload, and reaches no mailbox.
 *
 * @hidden
 */
@Internal
@NullMarked
public record SynchroniserSignal(long value) {}
