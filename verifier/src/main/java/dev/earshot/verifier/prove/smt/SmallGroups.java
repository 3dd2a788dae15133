package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.List;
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
    private SearchResult last = new SearchResult.GaveUp("no group was searched", 0);

    /** @param least the smallest number of processes considered */
    SmallGroups(Sequent sequent, int least) {
        this.sequent = sequent;
        this.least = least;
        this.next = least;
    }

    /** One sequent with all the goals of these, which have the same hypotheses. */
    static Sequent together(List<SmallGroups> alike) {
        Sequent first = alike.get(0).sequent();
        List<Term> goals =
                alike.stream().map(each -> each.sequent().goal().formula()).toList();
        return new Sequent(
                first.name() + " and " + (goals.size() - 1) + " more",
                first.hypotheses(),
                new Sequent.Labelled("all of " + goals.size(), Terms.and(goals)));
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
        last = search;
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

    /** Whether a search gave up before all groups of up to n processes were covered. */
    public boolean hasGapUpTo(int n) {
        return gap && (held == null || held.to() < n);
    }

    /** The result for the largest group that was searched. */
    public SearchResult last() {
        return last;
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
