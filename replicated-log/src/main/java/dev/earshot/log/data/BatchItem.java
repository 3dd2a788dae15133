package dev.earshot.log.data;

/** One item of a {@link LogBatch}. */
public sealed interface BatchItem permits RequestChunk, BatchItem.Takeover, BatchItem.MemberJoined, BatchItem.Upgraded {
    /** The bytes that it counts for in budgets. */
    default int weight() {
        return LogLimits.OVERHEAD;
    }

    /** The member becomes the leader, unless the leader has changed within the window. */
    record Takeover(String name) implements BatchItem {}

    /** The member with this disk has caught up, and takes the seat of its name. */
    record MemberJoined(String name, long disk) implements BatchItem {}

    /** The leader has heard all members, so the log has level 2 from here on. */
    record Upgraded() implements BatchItem {}
}
