package dev.earshot.verifier.smt;

/**
 * What one call of the solver said.
 *
 * @param verdict the answer
 * @param effort the units used
 * @param reason why there is no answer; empty if there is one
 * @param exhausted whether there is no answer because the budget, or the time for it, was too small
 */
record Check(Verdict verdict, long effort, String reason, boolean exhausted) {
    /** The reason where these units were not enough. */
    static String exhaustion(long units) {
        return "the budget of " + units + " units is exhausted";
    }

    /** Whether {@link #exhaustion} made the reason. */
    static boolean isExhaustion(String reason) {
        return reason.matches("the budget of \\d+ units is exhausted");
    }

    enum Verdict {
        UNSATISFIABLE,
        SATISFIABLE,
        UNKNOWN
    }
}
