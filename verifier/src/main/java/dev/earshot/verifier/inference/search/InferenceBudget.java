package dev.earshot.verifier.inference.search;

import java.util.function.BooleanSupplier;

/**
 * Counts the work of a search in the solver's units of effort. Work in Java is charged at fixed prices, so that the
 * search ends at the same point on every machine.
 */
final class InferenceBudget {
    /** Executing a round and evaluating the literals after it, for each process. */
    static final long STATE = 100;
    /** Putting a question to the solver of a small group. */
    static final long QUESTION = 6_000;
    /** Translating a sequent for the prover. */
    static final long PROOF = 50_000;
    /** The most for one search among blocks. */
    static final long AMONG_BLOCKS = 500_000;

    private static final long LEMMAS_GIVEN_UP = 100;

    /** Ends a search whose budget is spent, or that is cancelled. */
    static final class BudgetSpentException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private BudgetSpentException() {
            super("the budget of the search for invariants is spent", null, false, false);
        }
    }

    private final long units;
    private final BooleanSupplier isCancelled;
    private long limit;
    private long spent;

    InferenceBudget(long units, BooleanSupplier isCancelled) {
        this.units = units;
        this.limit = units;
        this.isCancelled = isCancelled;
    }

    /**
     * Limits the next goal, and keeps a quarter of what is left for later ones.
     *
     * @param share the most that it gets of the whole budget
     */
    void startGoal(double share) {
        limit = Math.min(spent + (long) (share * units), units - Math.max(0, units - spent) / 4);
    }

    /** Charges for a lemma that is given up. A search that gives up dozens seldom succeeds, however cheap they were. */
    void giveUpLemma() {
        spend(units / LEMMAS_GIVEN_UP);
    }

    boolean isCancelled() {
        return isCancelled.getAsBoolean();
    }

    long spent() {
        return spent;
    }

    /** Adds work that must not be interrupted. The next {@link #spend} notices whether it was too much. */
    void charge(long more) {
        spent += more;
    }

    /** @throws BudgetSpentException if there are not so many units left */
    void spend(long more) {
        spent += more;
        if (spent > limit || isCancelled()) {
            throw new BudgetSpentException();
        }
    }
}
