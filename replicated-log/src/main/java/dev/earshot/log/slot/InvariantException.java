package dev.earshot.log.slot;

/** An invariant of a slot or replica is broken. The log stops at this member, before it acts on the broken state. */
public final class InvariantException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Says what has happened in the slot. */
    public InvariantException(long slot, String what) {
        super("an invariant is broken in slot " + slot + ": " + what
                + "; keep the folders of all members; verify the algorithm if it is your own, and"
                + " otherwise report this");
    }

    /** Throws unless the invariant holds, with or without {@code -ea}. */
    public static void check(boolean holds, long slot, String otherwise) {
        if (!holds) {
            throw new InvariantException(slot, otherwise);
        }
    }
}
