package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A place in the state of a process that holds one number, flag or value: a field, a component of a record, an element
 * or the length of a list, or the key of an entry.
 *
 * @param term what it holds
 * @param keys by which it is reached; none if it is a field, a length or the last element
 * @param exists the innermost condition for it to exist, or true
 * @param isCarried whether it only carries inputs around
 * @param tieBreak the second number of a pair that is ordered lexicographically, such as the owner of a ballot
 */
record Slot(
        Term term,
        StateAccessPaths.Part part,
        List<Term> keys,
        Term exists,
        boolean isCarried,
        Optional<Term> tieBreak) {
    Slot(Term term, StateAccessPaths.Part part, List<Term> keys, Term exists, boolean isCarried) {
        this(term, part, keys, exists, isCarried, Optional.empty());
    }

    /** The pair of this number and one that breaks its ties. */
    Slot before(Term minor) {
        return new Slot(term, part, keys, exists, isCarried, Optional.of(minor));
    }

    /** That it holds less than the other. Ties are broken only if both are pairs. */
    Term isBelow(Slot other) {
        Term below = Terms.lt(term, other.term);
        return tieBreak.isEmpty() || other.tieBreak.isEmpty()
                ? below
                : Terms.or(
                        below, Terms.and(Terms.eq(term, other.term), Terms.lt(tieBreak.get(), other.tieBreak.get())));
    }

    /** That it holds the same as the other. */
    Term isSameAs(Slot other) {
        Term same = Terms.eq(term, other.term);
        return tieBreak.isEmpty() || other.tieBreak.isEmpty()
                ? same
                : Terms.and(same, Terms.eq(tieBreak.get(), other.tieBreak.get()));
    }

    Function function() {
        return part.function();
    }

    /** Whether it is an element of a set, or the key of a map, or a component of either. */
    boolean isKey() {
        return term instanceof Var;
    }

    /** Whether it is in the last element of a list. */
    boolean isLast() {
        return keys.size() < function().parameters().size() - 1;
    }

    /** Whether it holds a value, as opposed to a counter or flag. */
    boolean isValue() {
        return isCarried || term.sort() instanceof Sort.Values;
    }

    /** The same slot of q, if this is one of p. */
    Slot ofQ() {
        UnaryOperator<Term> moved = it -> Rewriting.substitute(it, ClauseGrammar.P, ClauseGrammar.Q);
        return new Slot(moved.apply(term), part, keys, moved.apply(exists), isCarried, tieBreak.map(moved));
    }
}
