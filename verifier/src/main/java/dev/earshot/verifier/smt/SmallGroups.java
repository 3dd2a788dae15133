package dev.earshot.verifier.smt;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Sequent;
import java.util.Optional;

/**
 * The results and effort so far of searching ever larger groups for a counterexample to a sequent. For one thread at a
 * time.
 */
public final class SmallGroups {
    private final Sequent sequent;
    private final int least;
    private int next;
    private long effort;
    private Outcome.Held held;
    private boolean gap;
    private Outcome.Refuted refuted;

    /** @param least the smallest number of processes considered */
    SmallGroups(Sequent sequent, int least) {
        this.sequent = sequent;
        this.least = least;
        this.next = least;
    }

    /** What was searched for a counterexample. */
    public Sequent sequent() {
        return sequent;
    }

    int least() {
        return least;
    }

    /** The smallest group that was not searched. */
    int next() {
        return next;
    }

    /** The units used so far, see {@link Effort}. */
    public long effort() {
        return effort;
    }

    void spend(long units) {
        effort += units;
    }

    /** Takes down what was found among n processes; the effort is told with {@link #spend}. */
    void found(int n, SearchResult search) {
        next = n + 1;
        if (search instanceof SearchResult.Found found) {
            refuted = new Outcome.Refuted(n, found.structure(), effort);
        }
        gap |= search instanceof SearchResult.GaveUp;
        if (!gap && search instanceof SearchResult.None none) {
            held = held == null
                    ? new Outcome.Held(n, n, none.bounds())
                    : new Outcome.Held(held.from(), n, held.bounds().meet(none.bounds()));
        }
    }

    /**
     * Whether a search gave up before all groups of up to n processes were covered.
     *
     * @hidden
     */
    @Internal
    public boolean hasGapUpTo(int n) {
        return gap && (held == null || held.to() < n);
    }

    /** The counterexample, if there is one. */
    public Optional<Outcome.Refuted> refuted() {
        return Optional.ofNullable(refuted);
    }

    /** Within which bounds there is none; empty if nothing is known. */
    public Optional<Outcome.Held> held() {
        return Optional.ofNullable(held);
    }
}
