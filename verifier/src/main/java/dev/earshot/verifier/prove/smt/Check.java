package dev.earshot.verifier.prove.smt;

/**
 * What one call of the solver said.
 *
 * @param verdict the answer
 * @param effort the units used
 * @param reason why there is no answer; empty if there is one
 * @param limit what ended the call without an answer
 */
record Check(Verdict verdict, long effort, String reason, Limit limit) {
    /** An answer, or none for a reason that no larger budget removes. */
    Check(Verdict verdict, long effort, String reason) {
        this(verdict, effort, reason, Limit.NONE);
    }

    /** No answer, since these units were not enough. */
    static Check outOfUnits(long effort, long units) {
        return new Check(Verdict.UNKNOWN, effort, exhaustion(units), Limit.UNITS);
    }

    /** The reason where these units were not enough. */
    static String exhaustion(long units) {
        return "the budget of " + units + " units is exhausted";
    }

    /** Whether there is no answer because the budget, or the time for it, was too small. */
    boolean exhausted() {
        return limit != Limit.NONE;
    }

    enum Limit {
        NONE,
        UNITS,
        CLOCK
    }

    enum Verdict {
        UNSATISFIABLE,
        SATISFIABLE,
        UNKNOWN
    }
}
