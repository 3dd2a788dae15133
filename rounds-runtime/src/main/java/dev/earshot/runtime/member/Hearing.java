package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;

/**
 * Fixes in advance who hears whom.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Hearing {
    /** Whether the process hears what another one sends to it in the round. */
    boolean hears(int to, int round, int from);
}
