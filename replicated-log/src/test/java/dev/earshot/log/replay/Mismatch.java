package dev.earshot.log.replay;

/** What the members did in a slot is no run of its protocol, or violates one of its claims. */
public final class Mismatch extends AssertionError {
    private static final long serialVersionUID = 1;

    Mismatch(String log, long slot, String what) {
        super("slot " + slot + " of " + log + ": " + what);
    }
}
