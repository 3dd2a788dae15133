package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A count or flag that compares each element with the winner of a selection so far, and ends as if it had known the final
 * winner from the start. Examples are "all equal the first" and "how many have the maximum".
 */
record SelectionDependentRecurrence(Recurrence recurrence, Monoid monoid, SelectionRecurrence selection) {
    /** The result over the domain, whose variables stand for the winner in it. */
    Term total(FoldDomain domain) {
        FoldDomain.Reparametrised winner = domain.renamed(domain.variables());
        FoldDomain.Reparametrised element = domain.where(selection.eligible()).another();
        return monoid.plus(recurrence.initial(), monoid.total(element.domain(), share(winner, element)));
    }

    /** Whether each iteration keeps the recurrence at the total of the elements so far. */
    boolean isInductive(FoldDomain domain) {
        FoldDomain eligible = domain.where(selection.eligible());
        FoldDomain.Reparametrised winner = eligible.another();
        FoldDomain.Reparametrised next = eligible.another();
        Term value = unknown();
        Term step = step(selection.heldBy(winner), value, next);
        Term both = Terms.and(winner.domain().member(), next.domain().member());
        Term isIgnored =
                Terms.and(winner.domain().member(), next.of(domain.member()), Terms.not(next.of(selection.eligible())));
        Term isIgnoredAtStart = next.of(Terms.and(domain.member(), Terms.not(selection.eligible())));
        Term wins = selection.preference().tie() == Tie.FIRST ? beats(next, winner) : Terms.not(beats(winner, next));
        return selection.preference().tie() != Tie.UNKNOWN
                && monoid.canTotal(share(winner, next))
                && LinearArithmeticProver.follows(isIgnored, Terms.eq(step, value))
                && LinearArithmeticProver.follows(
                        isIgnoredAtStart, Terms.eq(step(selection.initial(), value, next), value))
                && LinearArithmeticProver.follows(
                        next.domain().member(),
                        Terms.eq(
                                step(selection.initial(), recurrence.initial(), next),
                                monoid.plus(recurrence.initial(), share(next, next))))
                && LinearArithmeticProver.follows(
                        Terms.and(both, Terms.not(wins)), Terms.eq(step, monoid.plus(value, share(winner, next))))
                && LinearArithmeticProver.follows(Terms.and(both, wins), survivesChange(eligible, winner, next));
    }

    /** Each case has variables of its own, so one of them holds for all earlier elements and all values. */
    private Term survivesChange(FoldDomain eligible, FoldDomain.Reparametrised old, FoldDomain.Reparametrised next) {
        Map<Recurrence, Term> held = selection.heldBy(old);
        FoldDomain.Reparametrised kept = eligible.another();
        Term value = unknown();
        Term carriesOver = Terms.and(
                Terms.implies(mayPrecede(kept, old), Terms.eq(share(old, kept), share(next, kept))),
                Terms.eq(step(held, value, next), monoid.plus(value, share(next, next))));
        FoldDomain.Reparametrised dropped = eligible.another();
        Term restarts = Terms.and(
                Terms.implies(mayPrecede(dropped, old), Terms.eq(share(next, dropped), monoid.zero())),
                Terms.eq(step(held, unknown(), next), monoid.plus(recurrence.initial(), share(next, next))));
        Term saturates = Terms.and(monoid.absorbs(step(held, unknown(), next)), monoid.absorbs(share(next, old)));
        return Terms.or(carriesOver, restarts, saturates);
    }

    private Term mayPrecede(FoldDomain.Reparametrised element, FoldDomain.Reparametrised winner) {
        return Terms.and(element.domain().member(), Terms.not(beats(element, winner)));
    }

    private Term beats(FoldDomain.Reparametrised a, FoldDomain.Reparametrised b) {
        return selection.preference().precedes(a.values(), b.values());
    }

    /** What the element adds under this winner. */
    private Term share(FoldDomain.Reparametrised winner, FoldDomain.Reparametrised element) {
        return step(selection.heldBy(winner), monoid.zero(), element);
    }

    private Term step(Map<Recurrence, Term> selected, Term value, FoldDomain.Reparametrised element) {
        Map<Recurrence, Term> state = new LinkedHashMap<>(selected);
        state.put(recurrence, value);
        return Recurrence.in(state, element.of(recurrence.step()));
    }

    private Term unknown() {
        return Var.fresh("value", recurrence.step().sort());
    }
}
