package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;

/**
 * Carries the batches of one process, and may lose them. A batch does not name its sender, so the transport tells the
 * receiver.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Transport {
    /** Sends the batch. The sender must not touch it afterwards. */
    void deliver(int to, Batch batch);
}
