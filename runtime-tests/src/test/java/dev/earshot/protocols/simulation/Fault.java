package dev.earshot.protocols.simulation;

/** What can go wrong in a run. Each seed enables a random subset (swarm testing). */
enum Fault {
    /** A member dies between two turns. */
    CRASH,
    /** A member restarts more often than its journal lists starts, mostly before its peers can answer. */
    CRASH_LOOP,
    /** All members die at once. */
    BLACKOUT,
    /** The power fails during one of the next writes. */
    POWER_CUT,
    /** A sync reports an error; the page cache may still show the write. */
    FAILED_SYNC,
    /** Writes fail for a while. */
    FULL_DISK,
    LOST_JOURNAL,
    /** A flipped bit, a zeroed sector or tail, or a truncated file. */
    DAMAGED_JOURNAL,
    /** An earlier state of the journal: a backup, or acknowledged writes that were lost. */
    RESTORED_BACKUP,
    /** A lost journal turns up after its successor was admitted. */
    RETIRED_JOURNAL,
    PARTITION,
    ONE_WAY_PARTITION,
    /** One that lasts up to two minutes. Few runs have it, since its heartbeats cost more than a usual run. */
    LONG_PARTITION,
    LOSS,
    DUPLICATION,
    REORDERING,
    /** Some frames take seconds, and so outlive their sender or receiver. */
    LONG_DELAY,
    PAUSE,
    /** All members stand still for minutes or hours. */
    FREEZE,
    /** More proposals than most-instances, and different ones at each member. */
    OVERLOAD,
    /** A client mistypes an instance number. */
    HUGE_NUMBER
}
