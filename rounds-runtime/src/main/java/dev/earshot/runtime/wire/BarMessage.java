package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The messages with which a new incarnation asks a peer for the exact instances behind its demand.
 *
 * @hidden
 */
@Internal
@NullMarked
public sealed interface BarMessage extends Frame.Extension {

    /** Asks for the page that begins with this group. */
    record Request(int firstGroup) implements BarMessage {}

    /**
     * The instances that the sender has heard of in some groups.
     *
     * @param incarnation that of the receiver, which the sender had met before it made the page
     * @param nextGroup where the next page begins; 0 if this is the last
     */
    record Page(long incarnation, int firstGroup, int nextGroup, InstanceBar heard) implements BarMessage {}
}
