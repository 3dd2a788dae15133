package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.MissingKeys;
import dev.earshot.verifier.prove.smt.ModelQuery.Integers;
import dev.earshot.verifier.prove.smt.ModelQuery.Sizes;
import dev.earshot.verifier.prove.smt.ModelQuery.Use;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Searches small groups for counterexamples to sequents that have proofs. A counterexample would show a fault of the prover.
 *
 * <p>Sequents with the same hypotheses are searched together, as one goal. The effort multiplies with each process, so after
 * a costly group the larger ones get a brief look. With collections they get none, since writing the formulas out is then
 * most of the cost. The first group that is searched with only four integers is the exception: it may cost less than the
 * one before, and so gets a full look. A search that has used up its units is not retried: the retry would write
 * everything out again, for a smaller budget.
 */
@NullMarked
public final class BoundedCheck {
    /** A search that gives up after this fraction of its units was too hard, and has not only skipped large integers. */
    private static final int COSTLY = 40;

    private final Prover prover;
    private final int least;

    /** @param least the lower bound on n that the hypotheses imply */
    public BoundedCheck(Prover prover, int least) {
        this.prover = prover;
        this.least = least;
    }

    /** Returns the result for each of these sequents, which have the same hypotheses. */
    public List<SmallGroups> of(List<Sequent> alike) {
        List<SmallGroups> all =
                alike.stream().map(each -> new SmallGroups(each, least)).toList();
        // a goal with a large constant would cut the search for the others short
        all.stream().collect(Collectors.partitioningBy(BoundedCheck::hasLargeGoal)).values().stream()
                .filter(part -> !part.isEmpty())
                .forEach(this::searchTogether);
        return all;
    }

    private static boolean hasLargeGoal(SmallGroups small) {
        Sequent goal = new Sequent("goal", List.of(), small.sequent().goal());
        return !LargeConstantSubstitutes.of(goal).isEmpty();
    }

    private void searchTogether(List<SmallGroups> all) {
        Sequent together = SmallGroups.together(all);
        ModelQuery whole = prover.query("small-together")
                .againstProof()
                .amongCheckedGroups(least)
                .integers(Integers.SMALL_WITH_COLLECTIONS)
                .use(Use.UNSEEN);
        boolean isCostly = false;
        for (int n = least; n <= whole.sizes.most(); n++) {
            if (FiniteSolver.triesFewIntegers(together, n) && !FiniteSolver.triesFewIntegers(together, n - 1)) {
                // this group has fewer integers than the one before, and so may cost less
                isCostly = false;
            }
            ModelQuery query = (isCostly ? whole.brief() : whole).among(n).retry(0);
            SearchResult search = isCostly && FiniteSolver.hasKeys(together)
                    ? new SearchResult.GaveUp("a smaller group was too costly", 0)
                    : prover.search(together, query).last();
            if (search instanceof SearchResult.Found found) {
                all.forEach(each -> overrule(each, found, whole.sizes.most()));
                return;
            }
            for (SmallGroups each : all) {
                each.spend(search.effort() / all.size());
                each.found(n, search);
            }
            isCostly |= search instanceof SearchResult.GaveUp && search.effort() > query.budget.units() / COSTLY;
        }
    }

    /** A sequent that the common counterexample refutes keeps it. The others are searched on their own. */
    private void overrule(SmallGroups small, SearchResult.Found common, int most) {
        if (ProofSearch.isSeen(Terms.not(small.sequent().goal().formula()), common.structure())
                && MissingKeys.of(small.sequent(), common.structure()).isEmpty()) {
            small.found(common.structure().n(), common);
            return;
        }
        ModelQuery alone = prover.query("small").againstProof().with(new Sizes(small.next(), most));
        prover.models().into(small, alone.briefRetry().use(Use.UNSEEN));
    }
}
