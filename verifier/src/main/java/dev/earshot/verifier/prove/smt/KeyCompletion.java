package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.structure.MissingKeys;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Accepts a structure as a counterexample only if it has all integer keys that the sequent reads or writes in it. Otherwise
 * the search is repeated, and its quantifiers range over the {@link MissingKeys} too. The fields keep their ranges.
 */
@NullMarked
final class KeyCompletion {
    /** A key such as {@code k + 1} for every k is beyond each domain, so the repetitions need a limit. */
    private static final int REPETITIONS = 3;

    private static final String MISSING = "a key lies outside the integers that were searched";

    private KeyCompletion() {}

    /**
     * Returns the first counterexample that lacks no key, or the result of a search that found none, with the effort of all.
     *
     * @param first the structure that the usual integers gave
     * @param again searches with these further integers
     */
    static SearchResult of(Sequent sequent, SearchResult.Found first, Function<Set<Long>, SearchResult> again) {
        Set<Long> further = new TreeSet<>();
        SearchResult result = first;
        for (int repeated = 0; result instanceof SearchResult.Found found; repeated++) {
            if (!further.addAll(MissingKeys.of(sequent, found.structure()))) {
                break;
            }
            if (repeated == REPETITIONS) {
                return new SearchResult.GaveUp(MISSING, found.effort());
            }
            result = again.apply(further).after(found.effort());
        }
        return result;
    }

    /** The domains with these integers too. */
    static Structure widened(Structure domains, Set<Long> further) {
        Structure.Builder wider = domains.toBuilder();
        further.forEach(key -> wider.alsoIntegers(key, key));
        return wider.build();
    }
}
