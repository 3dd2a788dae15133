package dev.earshot.verifier.infer.roles;

import dev.earshot.verifier.infer.groups.Thresholds;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.ConditionalBranches;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the numbers that count processes from those that do not, such as ballots, so that only the first have thresholds. */
public final class CountingTerms {
    /** A sum of several conditionals is taken apart into at most so many cases. */
    private static final int MOST_CASES = 16;

    /** The fields and mailbox operations that may hold a count. */
    private final Set<Function> holders = new HashSet<>();

    public CountingTerms(RoundSystem system) {
        for (int known = -1; known < holders.size(); ) {
            known = holders.size();
            for (RoundRelation round : system.rounds()) {
                round.updates().stream()
                        .filter(it -> counts(it.value(), new HashSet<>()))
                        .forEach(it -> holders.addAll(List.of(it.function(), Tense.AFTER.of(it.function()))));
                round.operators().stream()
                        .filter(it -> it.function().result() == Sort.INT && counts(it.key(), new HashSet<>()))
                        .forEach(it -> holders.add(it.function()));
            }
        }
    }

    /** Whether the term reads nothing but n, the parameters and the phase. */
    public static boolean isConstant(Term term) {
        return term.free().isEmpty()
                && Rewriting.functions(term).stream()
                        .allMatch(it ->
                                it.role() == Role.PARAMETER && it.parameters().isEmpty());
    }

    private boolean counts(Term number, Set<Term> seen) {
        if (number.sort() != Sort.INT || !seen.add(number)) {
            return false;
        }
        if (number instanceof Apply apply && apply.symbol() instanceof Operator) {
            return apply.arguments().stream().anyMatch(it -> counts(it, seen));
        }
        return isCount(number);
    }

    private boolean isCount(Term number) {
        return number instanceof Bind
                || (number instanceof Apply apply && apply.symbol() instanceof Function it && holders.contains(it));
    }

    /** Whether it counts in a subgroup, so that it belongs to a {@link QuorumSystem}. */
    private static boolean isInSubgroup(Bind count) {
        return count.body().operands(Operator.AND).stream()
                .anyMatch(it -> it.free().equals(Set.of(count.variable())) && QuorumSystem.isFixed(it));
    }

    /**
     * What a side of a comparison may be, with a placeholder for each count. A conditional gives a case for each
     * branch, as in {@code isFast ? 3 * n / 4 : n / 2}. A case that reads any other number is left out.
     */
    public List<Term> cases(Term side) {
        if (isConstant(side) && !Rewriting.functions(side).contains(Vocabulary.PHASE)) {
            return List.of(side);
        }
        if (isCount(side)) {
            return side instanceof Bind count && isInSubgroup(count) ? List.of() : List.of(Thresholds.COUNT);
        }
        if (side instanceof Apply choice && choice.is(Operator.ITE)) {
            return limited(ConditionalBranches.outcomes(side).stream()
                    .limit(MOST_CASES)
                    .flatMap(it -> cases(it).stream()));
        }
        if (side instanceof Apply product && product.is(Operator.MUL)) {
            return limited(cases(product.argument(1)).stream().map(it -> Terms.mul(product.argument(0), it)));
        }
        if (!(side instanceof Apply sum && sum.is(Operator.ADD))) {
            return List.of();
        }
        List<Term> sums = List.of(Terms.integer(0));
        for (Term summand : sum.arguments()) {
            List<Term> more = cases(summand);
            sums = limited(sums.stream().flatMap(one -> more.stream().map(other -> Terms.add(one, other))));
        }
        return sums;
    }

    private static List<Term> limited(Stream<Term> cases) {
        return cases.distinct().limit(MOST_CASES).toList();
    }
}
