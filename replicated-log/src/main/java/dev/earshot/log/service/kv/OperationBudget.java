package dev.earshot.log.service.kv;

/** Counts the work of one operation, alike at all members, so that none holds up the log. A step compares one byte. */
final class OperationBudget {
    static final int STEPS = 1 << 26;
    /** The steps of visiting a key. */
    static final int KEY = 64;

    private long spent;

    void spend(long steps) {
        spent += steps;
    }

    long spent() {
        return spent;
    }

    boolean isExhausted() {
        return spent > STEPS;
    }

    void reset() {
        spent = 0;
    }
}
