package dev.earshot.verifier.logic.formula.walk;

import dev.earshot.verifier.logic.formula.Term;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The results of one recursive function over terms. A term of k nodes may have 2^k paths, so every recursion into more
 * than one part needs a memo. Not thread-safe.
 */
public final class TermMemo<V> {
    private final Map<Term, V> known = new HashMap<>();

    /** The result for the term, computed at most once. The function may use this memo for other terms. */
    public V of(Term term, Function<Term, V> function) {
        V result = known.get(term);
        if (result == null) {
            result = function.apply(term);
            known.put(term, result);
        }
        return result;
    }

    /** Forgets all results, after a change to something that they depend on. */
    public void clear() {
        known.clear();
    }
}
