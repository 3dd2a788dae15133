package dev.earshot.protocols.simulation;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** How often runs have reached each fault and each rare path. A check that is never reached proves nothing. */
final class Coverage {
    enum Path {
        TURN,
        FRAME,
        SYNC,
        CHECKPOINT,
        START,
        FIRST_START,
        UPGRADE,
        DECIDED_INSTANCE,
        /** Part of a write reached the disk. */
        TORN_WRITE,
        GARBLED_WRITE,
        LOST_WRITE,
        /** A write was durable, and the member died before it knew. */
        UNACKNOWLEDGED_WRITE,
        INTERRUPTED_CHECKPOINT,
        WRITE_OF_SEVERAL_BLOCKS,
        READ_OF_UNSYNCED_DATA,
        STOPPED_BY_DISK,
        DAMAGE_REFUSED,
        DAMAGE_HARMLESS,
        /** All peers knew of a later state, so safety was demanded. */
        BACKUP_KNOWN_TO_ALL,
        /** Only some did, so only the refusal was demanded. */
        BACKUP_KNOWN_TO_SOME,
        BACKUP_REFUSED,
        RETIRED_REFUSED,
        LATEST_JOURNAL_PUT_BACK,
        RESTART_WITHOUT_JOURNAL,
        ADMITTED_ABOVE_FLOOR,
        RESUMED_INSTANCE,
        /** A member sent a round's message again after a restart, and the two were compared. */
        MESSAGE_COMPARED_ACROSS_RESTART,
        RESULT_COMPARED_ACROSS_RESTART,
        FRAME_OF_EARLIER_START,
        FRAME_CUT_OFF,
        FRAME_DROPPED_BY_MEMBER,
        BUSY_REPLY,
        RESERVE_USED,
        RESERVE_EXHAUSTED,
        ABANDONED_INSTANCE,
        EVICTED_RESULT,
        LEARNED_RESULT,
        READ_RESULT,
        EMPTY_READ,
        UNANSWERED_READ,
        /** A new incarnation was ready, and had a result that a peer had told before. */
        RESULT_KEPT_ACROSS_LOST_JOURNAL,
        FORWARDED_INPUT,
        JOINED_INSTANCE,
        RESULT_IN_LATER_GROUP,
        OLD_PROPOSAL_DECIDED_IN_CALM,
        NEW_PROPOSAL_DECIDED_IN_CALM,
        DECIDED_WITHOUT_A_MEMBER,
        LOSS_ACCEPTED,
        READ_OF_ARCHIVE,
        INTERRUPTED_ARCHIVE,
        MOVED_FOLDER,
        GIVEN_UP_RESULTS,
        UNRESOLVED_ACCIDENT
    }

    private final long[] faults = new long[Fault.values().length];
    private final long[] paths = new long[Path.values().length];
    /** The largest shares of their bounds that runs have needed, in percent. */
    long linking;

    long deciding;

    void count(Fault fault) {
        faults[fault.ordinal()]++;
    }

    void count(Path path) {
        paths[path.ordinal()]++;
    }

    /** All counts, by name. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        Arrays.stream(Fault.values()).forEach(it -> counts.put(name(it), faults[it.ordinal()]));
        Arrays.stream(Path.values()).forEach(it -> counts.put(name(it), paths[it.ordinal()]));
        return counts;
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
