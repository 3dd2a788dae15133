package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Kind;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Recognises the smallest most frequent value where code finds it in two steps: the highest tally, and then the smallest
 * value that has it. The axioms of the one operation speak of values, and those of the two need a sender for each tally.
 *
 * <p>The tally may compare whole messages, if all voters agree on the other parts. So it is with the latest votes:
 * {@code recent.where(m -> recent.countOf(m) == most).min(m -> m.x())} is {@code recent.smallestMostOften(m -> m.x())}.
 */
public final class PluralityRecogniser {
    private PluralityRecogniser() {}

    /**
     * An operator that has the same result as this one wherever either is defined.
     *
     * @param ofRound all operators of its round
     */
    public static MailboxOperator restated(MailboxOperator operator, List<MailboxOperator> ofRound) {
        Var q = operator.sender();
        if (operator.kind() != Kind.MIN || q.sort() != Sort.PID) {
            return operator;
        }
        List<Term> conjuncts = CountNormaliser.conjuncts(operator.member());
        for (Term test : conjuncts) {
            List<Term> sides = test.operands(Operator.EQ);
            Term voters =
                    Terms.and(conjuncts.stream().filter(it -> !it.equals(test)).toList());
            for (int i = 0; sides.size() == 2 && i < 2; i++) {
                Term tally = sides.get(i);
                Term highest = sides.get(1 - i);
                if (!highest.free().contains(q)
                        && isTally(tally, q, voters, operator.key())
                        && ofRound.stream().anyMatch(largest -> isHighest(highest, largest, tally, q, voters))) {
                    return new MailboxOperator(
                            Kind.SMALLEST_MOST_OFTEN,
                            operator.function(),
                            operator.receivers(),
                            q,
                            voters,
                            operator.key());
                }
            }
        }
        return operator;
    }

    /** Whether, if q is a voter, the term counts the voters with its vote. */
    private static boolean isTally(Term term, Var q, Term voters, Term vote) {
        if (!(term instanceof Bind count && count.is(Binder.COUNT))) {
            return false;
        }
        Var r = q.renewed();
        UnaryOperator<Term> agrees = value -> Terms.eq(Rewriting.substitute(value, q, r), value);
        Set<Set<Term>> counted = conditions(Rewriting.instantiate(count, List.of(r)));
        Set<Set<Term>> needed = conditions(Terms.and(Rewriting.substitute(voters, q, r), agrees.apply(vote)));
        Set<Set<Term>> implied = new HashSet<>(needed);
        for (Set<Term> sides : conditions(voters)) {
            if (sides.stream().anyMatch(side -> !side.free().contains(q))) {
                sides.forEach(side -> implied.addAll(conditions(agrees.apply(side))));
            }
        }
        return counted.containsAll(needed) && implied.containsAll(counted);
    }

    /** Whether the operator makes the term the largest tally that a voter has. */
    private static boolean isHighest(Term term, MailboxOperator largest, Term tally, Var q, Term voters) {
        Var sender = largest.sender();
        if ((largest.kind() != Kind.MAX && largest.kind() != Kind.ARG_MAX) || sender.sort() != Sort.PID) {
            return false;
        }
        Term most = largest.kind() == Kind.MAX
                ? largest.result()
                : Rewriting.substitute(largest.key(), sender, largest.result());
        return isSame(term, most)
                && isSame(tally, Rewriting.substitute(largest.key(), sender, q))
                && conditions(voters).equals(conditions(Rewriting.substitute(largest.member(), sender, q)));
    }

    private static boolean isSame(Term one, Term other) {
        if (one instanceof Bind first
                && other instanceof Bind second
                && first.is(Binder.COUNT)
                && second.is(Binder.COUNT)) {
            List<Var> voter = List.of(first.variable().renewed());
            return conditions(Rewriting.instantiate(first, voter))
                    .equals(conditions(Rewriting.instantiate(second, voter)));
        }
        return one.equals(other);
    }

    /** The conjuncts of the formula: an equation as the set of its sides, and any other as a set of its own. */
    private static Set<Set<Term>> conditions(Term formula) {
        Set<Set<Term>> all = new HashSet<>();
        CountNormaliser.conjuncts(formula).forEach(part -> all.add(Set.copyOf(part.operands(Operator.EQ))));
        return all;
    }
}
