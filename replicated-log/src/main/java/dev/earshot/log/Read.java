package dev.earshot.log;

/** The guarantee of a read. */
public enum Read {
    /** It sees every command that completed before it began. It asks a majority, and rests on no clock. */
    LINEARIZABLE,
    /**
     * It is linearizable while clocks keep within {@link LogHost.Builder#clockDrift}. A leader with a lease sends no
     * message. A pause that stops both its monotonic and its wall clock, as of a virtual machine, can make a read stale.
     */
    LEASE,
    /** It sees what this member has applied, which may be arbitrarily old. It needs no other member. */
    STALE
}
