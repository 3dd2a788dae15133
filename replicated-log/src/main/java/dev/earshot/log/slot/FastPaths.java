package dev.earshot.log.slot;

import java.util.ArrayList;
import java.util.List;

/**
 * What the log may leave out with a protocol. ADR 0025 has the condition of each.
 *
 * @param direct the leader's input travels in its proposal alone, and is not offered to the others first
 * @param early that proposal leaves before the leader's sync
 * @param unsynced how many rounds at the end of a phase need no sync, also if they decide
 * @param polls reads ask a majority, and write nothing
 */
public record FastPaths(boolean direct, boolean early, int unsynced, boolean polls) {
    public static final FastPaths ALL = new FastPaths(true, true, 2, true);
    public static final FastPaths NONE = new FastPaths(false, false, 0, false);

    /** Those that both have. */
    FastPaths and(FastPaths other) {
        return new FastPaths(
                direct && other.direct, early && other.early, Math.min(unsynced, other.unsynced), polls && other.polls);
    }

    /** Their names in the manual. */
    @Override
    public String toString() {
        List<String> names = new ArrayList<>();
        if (direct) {
            names.add("direct proposals");
        }
        if (early) {
            names.add("early proposals");
        }
        if (unsynced > 0) {
            names.add("unsynced decisions");
        }
        if (unsynced > 1) {
            names.add("unsynced announcements");
        }
        if (polls) {
            names.add("reads without writes");
        }
        return names.isEmpty() ? "none" : String.join(", ", names);
    }
}
