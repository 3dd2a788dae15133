package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.transition.RoundSystem;
import org.jspecify.annotations.NullMarked;

/**
 * The effort that one verification has for its open-ended searches: the laws of quorums, inference, and the proofs of
 * derived or repeated good rounds. Each of these draws what it has used, and ends when nothing is left. The stated
 * obligations and the cross-checks do not draw on it, since each has a limit of its own. Any number of threads may use it.
 */
@NullMarked
public final class VerificationBudget {
    /** The units for any algorithm: one pass of inference and most of a second, which the corpus's LcrDraft needs. */
    private static final long LEAST = 165_000_000;

    /** The further units for each single value in the state of a process. */
    private static final long PER_VALUE = 2_000_000;

    /** The same for each array, map or set there, whose lemmas need further quantifiers. */
    private static final long PER_TABLE = 25_000_000;

    private boolean isOpen;
    private long total;
    private long drawn;

    /** The lowest figure that was shown. */
    private int percentLeft = 100;

    /** It has no limit until it is opened. */
    public VerificationBudget() {}

    /** The units for an algorithm, with the usual options. */
    public static long usualFor(RoundSystem system) {
        return LEAST
                + system.functions().stream()
                        .mapToLong(field -> field.parameters().size() > 1 ? PER_TABLE : PER_VALUE)
                        .sum();
    }

    /** Sets the limit, unless it is set: the parts of a sequence and the trials of edits share that of the whole. */
    public synchronized void open(long units) {
        if (!isOpen) {
            isOpen = true;
            total = units;
        }
    }

    /** Raises the limit. */
    public synchronized void add(long units) {
        total += units;
    }

    /** Takes units that were used, even if fewer were left. */
    public synchronized void draw(long units) {
        drawn += units;
    }

    /** The units that are left; not negative. */
    public synchronized long left() {
        return isOpen ? Math.max(0, total - drawn) : Long.MAX_VALUE;
    }

    /** Whether nothing is left. */
    public boolean isSpent() {
        return left() == 0;
    }

    /** What is left, from 100 to 0. It never rises. */
    public synchronized int percentLeft() {
        if (isOpen) {
            percentLeft = Math.min(percentLeft, (int) Math.ceil(100.0 * left() / Math.max(1, total)));
        }
        return percentLeft;
    }
}
