package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import org.jspecify.annotations.NullMarked;

/** Answers a {@link ModelQuery} with the finite solver, one group after another, and records each search as an attempt. */
@NullMarked
final class ModelSearch {
    private final FiniteSolver finite;
    private final AttemptTrace attempts;

    ModelSearch(FiniteSolver finite, AttemptTrace attempts) {
        this.finite = finite;
        this.attempts = attempts;
    }

    /** Searches the query's groups for a counterexample to the sequent of the results, and adds to those. */
    SmallGroups into(SmallGroups results, ModelQuery query) {
        long units = query.budget.units();
        for (int n = query.sizes.least(); n <= query.sizes.most(); n++) {
            SearchResult search =
                    recorded(query.name, results.sequent().name(), n, among(results.sequent(), n, units, query));
            results.spend(search.effort());
            results.found(n, search);
            boolean isHard = FiniteSolver.isHard(search, units);
            if (search instanceof SearchResult.Found || (isHard && query.budget.afterHard() == 0)) {
                break;
            }
            units = isHard ? query.budget.afterHard() : units;
        }
        return results;
    }

    private SearchResult among(Sequent sequent, int n, long units, ModelQuery query) {
        FiniteSolver usual = query.hasProof ? finite.needingAllKeys() : finite;
        FiniteSolver solver = switch (query.use) {
            case SHOWN -> usual;
            case UNSEEN -> usual.takingAnyStructure();
            case WITNESS -> usual.forWitnesses();
        };
        long retry = query.budget.retry();
        return switch (query.integers) {
            case ALL -> solver.refuteLikelyValid(sequent, n, units, retry);
            case SMALL_FIRST -> solver.refuteAmongSmallFirst(sequent, n, units, retry);
            case SMALL ->
                solver.refuteWithinBounds(sequent, n, units).orElseGet(() -> solver.refute(sequent, n, units));
            case SMALL_WITH_COLLECTIONS -> solver.refuteProved(sequent, n, units, retry);
            case WITHOUT_BOUNDS ->
                solver.exclude(
                        LargeConstantSubstitutes.withoutFarBounds(sequent).orElse(sequent), n, units);
        };
    }

    /** Adds a search to the attempts, and returns it. */
    SearchResult recorded(String name, String subject, int n, SearchResult search) {
        Attempt.Result result = search instanceof SearchResult.Found
                ? Attempt.Result.FOUND
                : search instanceof SearchResult.None ? Attempt.Result.NONE : Attempt.Result.EXHAUSTED;
        attempts.add(Attempt.Kind.SEARCH, "groups/" + name, subject + ", n=" + n, result, search.effort());
        return search;
    }
}
