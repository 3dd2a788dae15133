package dev.earshot.verifier.logic.formula.structure;

import org.jspecify.annotations.NullMarked;

/**
 * Counts the work on a structure, and ends it at a limit. A unit is one application that is evaluated, or one value
 * that is stored. A meter is for one thread.
 */
@NullMarked
public final class EvaluationMeter {
    private long used;
    private long limit = Long.MAX_VALUE;

    /** Ends the work of the innermost {@link #within}. */
    private static final class Spent extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Spent() {
            super(null, null, false, false);
        }
    }

    /** The units that were used so far. */
    public long used() {
        return used;
    }

    /** Counts work. */
    public void spend(long units) {
        used += units;
        if (used > limit) {
            throw new Spent();
        }
    }

    /**
     * Runs the work, and tells whether it ended within so many units. These do not count against the limit of an
     * enclosing call, so an optional part of some work cannot end the rest.
     */
    public boolean within(long units, Runnable work) {
        long left = limit == Long.MAX_VALUE ? Long.MAX_VALUE : limit - used;
        limit = used + units;
        try {
            work.run();
            return true;
        } catch (Spent e) {
            return false;
        } finally {
            limit = left == Long.MAX_VALUE ? left : used + left;
        }
    }
}
