package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.prove.smt.IncrementalModelFinder;
import java.util.function.BooleanSupplier;

/**
 * Counts the work of a search in the solver's units of effort. Work in Java is charged at fixed prices, so that the
 * search ends at the same point on every machine. The prices make each kind of work take about as long for a unit.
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

    /** Making the formula of a clause. */
    static final long LEMMA = 300;

    /** So many tests of a clause in a view cost one unit. */
    static final int VIEWS_PER_UNIT = 6;

    /** Writing out one instance of a term for the solver of a small group. */
    private static final long INSTANCE = 30;

    /** So many applications are evaluated for one unit. */
    private static final long APPLICATIONS_PER_UNIT = 3;

    private static final long LEMMAS_GIVEN_UP = 100;

    /** A goal that has given up more lemmas than these is making no progress. */
    private static final int USUAL_SETBACKS = 8;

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
    private long extendedLimit;

    /** How far a goal may go on after each proof. */
    private long grace;

    private long spent;

    /** The part of that which the solver has counted itself. */
    private long solving;

    /** How much of the other work the listener was told of. */
    private long told;

    /** What the listener was not asked to afford: the charges for lemmas that were given up, which are no work. */
    private long penalties;

    /** How much work the listener was asked to afford. */
    private long afforded;

    private InvariantSearchListener listener = (done, total, task) -> {};
    private int setbacks;
    private EvaluationMeter evaluations = new EvaluationMeter();

    InferenceBudget(long units, BooleanSupplier isCancelled) {
        this.units = units;
        this.limit = units;
        this.extendedLimit = units;
        this.isCancelled = isCancelled;
    }

    /** The price of a question to the solver of a small group. */
    static long question(IncrementalModelFinder.Answer answer) {
        return QUESTION + INSTANCE * answer.translated() + answer.effort();
    }

    /** Charges for all that the meter counts. */
    void include(EvaluationMeter meter) {
        evaluations = meter;
    }

    /** Has the listener told of the work, as it is done. */
    void tell(InvariantSearchListener follower) {
        listener = follower;
    }

    /**
     * Limits the next goal, and keeps a quarter of what is left for later ones.
     *
     * @param share the most that it gets of the whole budget
     */
    void startGoal(double share) {
        setbacks = 0;
        limit = Math.min(spent() + (long) (share * units), units - Math.max(0, units - spent()) / 4);
        grace = (long) (share * units) / 6;
        extendedLimit = units - Math.max(0, units - spent()) / 8;
    }

    /** Lets the goal go on beyond its share, since a part of it was just proved. An eighth is still kept for later goals. */
    void extendGoal() {
        limit = Math.min(Math.max(limit, spent() + grace), extendedLimit);
    }

    /** Charges for a lemma that is given up, and more for each further one. A search that gives up many seldom succeeds. */
    void giveUpLemma() {
        setbacks++;
        long penalty = Math.max(1, setbacks - USUAL_SETBACKS + 1) * (units / LEMMAS_GIVEN_UP);
        penalties += penalty;
        spend(penalty);
    }

    boolean isCancelled() {
        return isCancelled.getAsBoolean();
    }

    long spent() {
        return spent + evaluations.used() / APPLICATIONS_PER_UNIT;
    }

    /** Adds work that must not be interrupted. The next {@link #spend} notices whether it was too much. */
    void charge(long more) {
        spent += more;
    }

    /**
     * The same as {@link #spend(long)}, for a question to the solver.
     *
     * @param effort the part of the price that the solver has counted
     */
    void spend(long price, long effort) {
        solving += effort;
        spend(price);
    }

    /** @throws BudgetSpentException if there are not so many units left */
    void spend(long more) {
        spent += more;
        long untold = spent() - solving - told;
        told += untold;
        listener.worked(untold);
        long work = spent() - penalties - afforded;
        afforded += work;
        if (!listener.affords(work) || spent() > limit || isCancelled()) {
            throw new BudgetSpentException();
        }
    }
}
