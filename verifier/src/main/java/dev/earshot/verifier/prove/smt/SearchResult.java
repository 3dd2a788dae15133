package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.structure.Structure;

/** The result of a search among structures of one size, with few values and integers. */
public sealed interface SearchResult {
    /** A structure that satisfies what was asked; evaluated, not only computed. */
    record Found(Structure structure, long effort) implements SearchResult {}

    /** There is none within the bounds searched; more values or other integers may make a difference. */
    record None(long effort, Bounds bounds) implements SearchResult {}

    /** The search was given up. */
    record GaveUp(String reason, long effort) implements SearchResult {}

    /** The units of solving used, see {@link Effort}. */
    long effort();

    /** The same result, with the effort of an earlier search added. */
    default SearchResult after(long earlier) {
        long all = earlier + effort();
        if (this instanceof Found found) {
            return new Found(found.structure(), all);
        }
        return this instanceof None none ? new None(all, none.bounds()) : new GaveUp(((GaveUp) this).reason(), all);
    }
}
