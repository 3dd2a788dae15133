package dev.earshot.verifier.infer.groups;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.List;
import java.util.Set;

/**
 * A threshold is a formula which says that a set of processes is large. Most speak of its size, as {@code n < 2 * COUNT}
 * does. Others are the tests of {@linkplain QuorumSystem quorum systems}.
 */
public final class Thresholds {
    /** Stands for the size of the set. */
    public static final Var COUNT = Var.fresh("count", Sort.INT);

    public static final Term SOME = Terms.lt(Terms.integer(0), COUNT);
    public static final Term ALL = Terms.le(Terms.n(), COUNT);

    private Thresholds() {}

    /**
     * The thresholds of these quorum systems, except comparisons of a size. The conjuncts of a system are
     * thresholds of their own, each of which gives a lemma.
     */
    public static List<Term> of(Set<QuorumSystem> systems) {
        return systems.stream()
                .flatMap(whole -> whole.test().operands(Operator.AND).stream())
                .filter(it -> !QuorumSystem.isFixed(it))
                .filter(it -> new QuorumSystem(it).readsPositions()
                        || it.operands(Operator.OR).size() > 1)
                .map(Thresholds::withSizes)
                .toList();
    }

    private static Term withSizes(Term term) {
        if (term instanceof Apply apply && apply.symbol() instanceof Operator) {
            return Terms.rebuild(
                    apply.symbol(),
                    apply.arguments().stream().map(Thresholds::withSizes).toList());
        }
        return term instanceof Bind count
                        && count.is(Binder.COUNT)
                        && count.body().equals(Terms.apply(QuorumSystem.MEMBER, count.variable()))
                ? COUNT
                : term;
    }

    /** That the processes with a property reach the threshold. Its counts bind the given variable. */
    public static Term reachedBy(Term threshold, Var process, Term member) {
        ProcessSet set = new ProcessSet(process, member);
        return Rewriting.substitute(withSet(threshold, set), COUNT, Terms.count(process, member));
    }

    private static Term withSet(Term threshold, ProcessSet set) {
        if (threshold instanceof Apply apply && apply.symbol() instanceof Operator) {
            return Terms.rebuild(
                    apply.symbol(),
                    apply.arguments().stream().map(it -> withSet(it, set)).toList());
        }
        Term reached = QuorumSystem.substituted(threshold, set);
        return reached instanceof Bind count && count.is(Binder.COUNT)
                ? Terms.count(set.element(), Rewriting.instantiate(count, List.of(set.element())))
                : reached;
    }

    /** That a set of this size reaches a threshold which speaks of nothing but its size. */
    public static Term reachedAt(Term threshold, Term count) {
        return Rewriting.substitute(threshold, COUNT, count);
    }
}
