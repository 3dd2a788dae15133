package dev.earshot.verifier.prove.smt;

import java.util.List;

/**
 * The domains that a search among structures of one size covered.
 *
 * @param smallest the lower end of the range in which all integers were tried
 * @param largest the upper end of that range
 * @param further integers near which others were tried besides, ascending
 * @param values how many values of each ordered type
 */
public record Bounds(long smallest, long largest, List<Long> further, int values) {
    /** Copies the list. */
    public Bounds {
        further = List.copyOf(further);
    }

    /** What was tried in both of two searches. */
    public Bounds meet(Bounds other) {
        return new Bounds(
                Math.max(smallest, other.smallest),
                Math.min(largest, other.largest),
                further.stream().filter(other.further::contains).toList(),
                Math.min(values, other.values));
    }
}
