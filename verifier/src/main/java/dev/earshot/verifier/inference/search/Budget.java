package dev.earshot.verifier.inference.search;

/**
 * Counts the work of a search in the solver's units of effort. Work in Java is charged at fixed prices, so that the
 * search ends at the same point on every machine.
 */
final class Budget {
    /** Evaluating a candidate in one state. */
    static final long EVALUATION = 60;
    /** Making a candidate. */
    static final long CANDIDATE = 100;
    /** Translating a question for the solver. */
    static final long QUESTION = 30_000;

    /** Ends a search whose budget is spent. */
    static final class Spent extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Spent() {
            super("the budget of the search for invariants is spent", null, false, false);
        }
    }

    private long left;

    Budget(long units) {
        this.left = units;
    }

    /** @throws Spent if there are not so many units left */
    void spend(long units) {
        left -= units;
        if (left < 0) {
            throw new Spent();
        }
    }
}
