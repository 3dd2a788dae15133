package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The live processes that the runtime needs among liars, whatever the algorithm needs. Unless the algorithm is
 * synchronous, the timeout of a timed round starts when min(2f + 1, n - f) processes are in it. ADR 0028 says why fewer
 * cannot do.
 *
 * @param assumption the name of the assumption that allows the liars
 * @param liars its bound f on liars, or on altered messages to one process
 */
record TimedRoundQuorum(String assumption, Term liars) {
    /** One for each upper bound on a count in an assumption about altered messages. */
    static List<TimedRoundQuorum> of(RoundSystem system) {
        Set<TimedRoundQuorum> found = new LinkedHashSet<>();
        for (GuidedClaim assumption : system.assumptions()) {
            for (GuidedClaim.At at : assumption.at()) {
                if (Rewriting.functions(at.formula()).contains(Vocabulary.SAFELY_HEARD)) {
                    Rewriting.visit(at.formula(), part -> addBound(assumption.name(), part, found));
                }
            }
        }
        return List.copyOf(found);
    }

    private static void addBound(String assumption, Term part, Set<TimedRoundQuorum> found) {
        if (!(part instanceof Apply comparison && (comparison.is(Operator.LE) || comparison.is(Operator.LT)))) {
            return;
        }
        Term slack = Terms.sub(comparison.argument(1), comparison.argument(0));
        if (slack.operands(Operator.ADD).stream().anyMatch(it -> isCount(Terms.mul(-1, it)))) {
            Term bound = Rewriting.rewrite(slack, it -> isCount(it) ? Terms.integer(0) : it);
            found.add(new TimedRoundQuorum(
                    assumption, Terms.sub(bound, Terms.integer(comparison.is(Operator.LT) ? 1 : 0))));
        }
    }

    private static boolean isCount(Term term) {
        return term instanceof Bind bind && bind.is(Binder.COUNT);
    }

    /** That more than 2f processes are live, which always suffices. */
    Term sufficient() {
        return closed(isMoreThanTwice());
    }

    /** That enough are live. Where n - f is the quorum, those who lag catch up only if they miss fewer than half. */
    Term isMet() {
        Term live = LiveProcessTerms.size();
        Term allHonest =
                Terms.and(Terms.le(Terms.sub(Terms.n(), liars), live), Terms.lt(Terms.n(), Terms.mul(2, live)));
        return closed(Terms.or(isMoreThanTwice(), allHonest));
    }

    private Term isMoreThanTwice() {
        return Terms.lt(Terms.mul(2, liars), LiveProcessTerms.size());
    }

    private static Term closed(Term formula) {
        return Terms.forAll(List.copyOf(formula.free()), formula);
    }
}
