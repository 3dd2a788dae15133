package dev.earshot.log.simulation;

/** What can go wrong, or be changed, in a run. Each seed picks a subset. */
enum Fault {
    LOSS,
    DUPLICATION,
    REORDERING,
    LONG_DELAY,
    /** The machines are split in two. */
    PARTITION,
    /** A machine can only send, or only receive. */
    ONE_WAY_PARTITION,
    /** Random links are cut, each in one direction. */
    PARTIAL_PARTITION,
    CRASH,
    CRASH_OF_ALL,
    /** A member crashes after a few more frames, in half of the cases while its disk stalls. */
    CRASH_AFTER_SEND,
    SHUTDOWN,
    /** A member closes one log, and goes on for a while. */
    CLOSED_LOG,
    /** A member runs for a while before it opens its logs. */
    LATE_OPEN,
    /** A process is stopped for a while, or its machine is suspended. */
    PAUSE,
    /** Clocks run at the extreme rates that the settings allow. */
    DRIFT,
    WALL_CLOCK_JUMP,
    FAILED_DISK,
    STALLED_DISK,
    BIT_FLIP,
    LOST_DISK,
    /** Members are added, promoted, demoted and removed. */
    MEMBERSHIP,
    HANDOVER,
    /** Faults begin before the logs are founded. */
    ROUGH_FOUNDING,
    /** Spare machines are given a list of founders that overlaps with the real one. */
    SECOND_FOUNDING,
    /** So many sessions are opened that the log evicts those of the clients. */
    SESSION_FLOOD
}
