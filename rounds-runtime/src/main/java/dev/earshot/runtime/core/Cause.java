package dev.earshot.runtime.core;

/** Why a round closed. */
public enum Cause {
    /** There was no use in waiting for more: the algorithm said so, or the missing processes have long been silent. */
    ENOUGH,
    /** The round's time was over. */
    TIMEOUT,
    /** Other processes are ahead. */
    CATCH_UP
}
