package dev.earshot.verifier.explore;

import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How much was explored.
 *
 * @param states the states, each for itself
 * @param orbits the states up to the names of the processes where symmetry was used, else the same number
 * @param transitions the outcome transitions between what {@code orbits} counts
 * @param nodes what the search visited: the orbits, once for each kind of initial state where claims speak of those
 * @param byRound the nodes first reached after 0, 1, … rounds
 * @param localStates the distinct states of single processes
 * @deprecated use {@link dev.earshot.verifier.explore.answer.Counts}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public record Tally(BigInteger states, long orbits, long transitions, long nodes, List<Long> byRound, int localStates) {
    /** Copies the list. */
    public Tally {
        byRound = List.copyOf(byRound);
    }
}
