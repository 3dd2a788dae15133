package dev.earshot.verifier.refute.blocks;

/**
 * How far a search among blocks goes.
 *
 * @param blocks how many there are at most
 * @param rounds the length of the longest run
 * @param largest the most processes in all blocks together
 * @param units the effort for finding a run, in the solver's units
 */
public record BlockBounds(int blocks, int rounds, int largest, long units, Restriction restriction) {
    /** What is fixed beforehand, to make the search smaller. */
    public enum Restriction {
        NONE,
        /** The first process coordinates all phases. */
        ONE_COORDINATOR,
        /** Each block is one process. Without parameters the circuit then has no arithmetic, so runs can be much longer. */
        SINGLE_PROCESSES
    }

    /** Bounds that leave the sizes and the coordinators to the search. */
    public BlockBounds(int blocks, int rounds, int largest, long units) {
        this(blocks, rounds, largest, units, Restriction.NONE);
    }
}
