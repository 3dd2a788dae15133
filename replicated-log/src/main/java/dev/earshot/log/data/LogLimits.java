package dev.earshot.log.data;

/** The limits of a log that do not depend on its settings. */
public final class LogLimits {
    /** The largest command, in bytes. */
    public static final int COMMAND = 1 << 20;

    /** A chunk or batch takes no further part once it has this many bytes. */
    public static final int BATCH = 1 << 18;

    /** The bytes that a command counts for beyond its length, in all budgets. */
    public static final int OVERHEAD = 24;

    /** The leader and members of slot s are those that the slots up to s minus this number have set. */
    public static final int WINDOW = 8;

    /** The largest number of members, learners included. */
    public static final int MEMBERS = 64;

    /** The longest name of a member or log, or address, in characters. */
    public static final int NAME = 255;

    /** The largest message of a slot's protocol, in bytes and without the batches in it. */
    public static final int PAYLOAD = 1 << 20;

    /** The largest such message with its batches. */
    public static final int MESSAGE = 16 << 20;

    /** The largest piece of a snapshot in a message, in bytes. */
    public static final int PIECE = 1 << 19;

    /** The log remembers this many sessions, and evicts the one that was used longest ago. */
    public static final int SESSIONS = 4096;

    /**
     * The log keeps this many bytes of answers that sessions have not acknowledged, and evicts sessions beyond that.
     */
    public static final int ANSWERS = 64 << 20;

    private LogLimits() {}
}
