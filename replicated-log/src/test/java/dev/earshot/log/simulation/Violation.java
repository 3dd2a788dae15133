package dev.earshot.log.simulation;

import org.jspecify.annotations.Nullable;

/** The first check that a run failed. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final long seed;
    private final Check check;

    Violation(long seed, Check check, String what, @Nullable Throwable cause) {
        super("seed " + seed + " violates " + check + ": " + what, cause);
        this.seed = seed;
        this.check = check;
    }

    public long seed() {
        return seed;
    }

    public Check check() {
        return check;
    }
}
