package dev.earshot.runtime.progress;

import dev.earshot.specs.lockstep.Content;
import java.util.HashMap;
import java.util.Map;

/** The results that other processes have told. Among f liars, one is believed when f + 1 have told it. */
final class PeerDecisionTally {
    private final int liars;
    private final Map<Integer, Object> told = new HashMap<>();

    /** Among so many liars. */
    PeerDecisionTally(int liars) {
        this.liars = liars;
    }

    /** Adds what a process told, and returns whether an honest one has told that value. */
    boolean confirm(int from, Object value) {
        told.put(from, value);
        return told.values().stream().filter(it -> Content.same(it, value)).count() > liars;
    }
}
