package dev.earshot.log.simulation;

/** What a run can violate. */
public enum Check {
    /** All members commit the same value in a slot. */
    AGREEMENT,
    /** All members pass through the same states, and no answer or index contradicts them. */
    EQUAL_STATES,
    /** A command is applied at most once. */
    AT_MOST_ONCE,
    /** Commands are applied in the order in which their client sent them. */
    SESSION_ORDER,
    LINEARIZABILITY,
    /** In the end each member has each acknowledged command. */
    DURABILITY,
    /** A log is founded once. */
    ONE_FOUNDING,
    /** One wrong clock does not change the time in the log, and no clocks stop it. */
    TIME,
    /** No key expires before its time has really passed. */
    EXPIRY,
    /** Once a majority is connected, each request is answered within a bound in round trips and syncs. */
    LATENCY,
    /** Nothing throws, stops or fails to open without a cause, and each request completes once. */
    NO_FAILURE,
    /** After healing, each member answers and catches up. No host spins. */
    PROGRESS,
    /** A large write crosses slow links about once. */
    BANDWIDTH,
    /** Answers, the kept tail and a replay stay within the memory. */
    MEMORY,
    /** An idle log sends nothing. */
    SILENCE,
    /** One paused member, stalled disk or one-way partition changes the leader once at most, if it involves it. */
    STABLE_LEADER,
    /** Commands complete within two timeouts after the leader's crash. */
    FAILOVER
}
