package dev.earshot.log.data;

/** One item of a {@link Batch}. */
public sealed interface Part permits Chunk, Part.Takeover, Part.Seated, Part.Upgraded {
    /** The bytes that it counts for in budgets. */
    default int weight() {
        return Limits.OVERHEAD;
    }

    /** The member becomes the leader, unless the leader has changed within the window. */
    record Takeover(String name) implements Part {}

    /** The member with this disk has caught up, and takes the seat of its name. */
    record Seated(String name, long disk) implements Part {}

    /** All members speak version 2 of the wire, so the log has level 2 from here on. Earlier releases refuse this part. */
    record Upgraded() implements Part {}
}
