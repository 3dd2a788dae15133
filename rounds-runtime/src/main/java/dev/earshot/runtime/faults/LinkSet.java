package dev.earshot.runtime.faults;

import dev.earshot.specs.PidSet;
import org.jspecify.annotations.NullMarked;

/** The links from each of some processes to each of some others, in that direction only. */
@NullMarked
public record LinkSet(PidSet senders, PidSet receivers) {
    /** Whether the link from one process to another is among them. */
    public boolean contains(int from, int to) {
        return senders.contains(from) && receivers.contains(to);
    }

    /** These links in the opposite direction. */
    public LinkSet reversed() {
        return new LinkSet(receivers, senders);
    }
}
