package dev.earshot.verifier.inference.clauses;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Var;
import java.util.List;

/**
 * A place in the state of a process that holds one number, flag or value: a field, a component of a record, an element
 * or the length of a list, or the key of an entry.
 *
 * @param term what it holds
 * @param keys by which it is reached; none if it is a field, a length or the last element
 * @param exists the innermost condition for it to exist, or true
 * @param isCarried whether it only carries inputs around
 */
record Slot(Term term, StateAccessPaths.Part part, List<Term> keys, Term exists, boolean isCarried) {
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
    Term ofQ() {
        return Rewriting.substitute(term, ClauseGrammar.P, ClauseGrammar.Q);
    }
}
