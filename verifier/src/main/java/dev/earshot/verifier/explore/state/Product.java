package dev.earshot.verifier.explore.state;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Some of the transmissions of one round: each process hears of any of its sets, whatever the others hear.
 *
 * @param allowed by process, the sets it may hear of; null for all sets
 * @param meeting whether, besides, any two heard-of sets have a common member, and none is empty
 * @param altered by the size of a heard-of set, how many of its messages may arrive altered; null where none is
 * @param honest as bits, the senders whose messages are never among the altered ones
 */
public record Product(MaskSet[] allowed, boolean meeting, int[] altered, int honest) {
    /** One in which any message may be altered but those of the honest senders. */
    public static Product trusting(MaskSet[] allowed, int honest) {
        return new Product(
                allowed, false, IntStream.rangeClosed(0, allowed.length).toArray(), honest);
    }

    /** One in which messages arrive as they were sent. */
    public Product(MaskSet[] allowed, boolean meeting) {
        this(allowed, meeting, null, 0);
    }

    /** The same, with null for all sets. */
    public Product simplified() {
        MaskSet all = MaskSet.between(allowed.length, 0, 0, -1);
        MaskSet[] simple = allowed.clone();
        for (int p = 0; p < simple.length; p++) {
            if (all.equals(simple[p])) {
                simple[p] = null;
            }
        }
        return new Product(simple, meeting, altered, honest);
    }

    /** Those that the other allows too; empty if it leaves a process no set. The other restricts single processes only. */
    public Optional<Product> and(Product other) {
        MaskSet[] both = other.allowed.clone();
        for (int p = 0; p < both.length; p++) {
            if (allowed[p] != null) {
                both[p] = both[p] == null ? allowed[p] : both[p].and(allowed[p]);
            }
            if (both[p] != null && both[p].isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(new Product(both, meeting, altered, honest));
    }

    /** The set of which all hear, where it is the only one and no message is altered; else -1. */
    public int uniform() {
        MaskSet first = allowed[0];
        if (meeting || first == null || altered != null) {
            return -1;
        }
        for (MaskSet set : allowed) {
            if (set != first) {
                return -1;
            }
        }
        return first.single();
    }

    /** Whether these sets, by process, are among them. */
    public boolean contains(int[] heard) {
        for (int p = 0; p < heard.length; p++) {
            if (allowed[p] != null && !allowed[p].contains(heard[p])) {
                return false;
            }
            for (int q = 0; meeting && q <= p; q++) {
                if ((heard[p] & heard[q]) == 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether these sets are among them where the messages of some members are altered, both by process. */
    public boolean contains(int[] heard, int[] alteredMembers) {
        for (int p = 0; p < heard.length; p++) {
            int most = altered == null ? 0 : altered[Integer.bitCount(heard[p])];
            if (Integer.bitCount(alteredMembers[p]) > most || (alteredMembers[p] & honest) != 0) {
                return false;
            }
        }
        return contains(heard);
    }

    /** Whether any process may hear of any set, and messages arrive as they were sent. */
    public boolean isEverything() {
        if (meeting || altered != null) {
            return false;
        }
        for (MaskSet set : allowed) {
            if (set != null) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Product product
                && meeting == product.meeting
                && honest == product.honest
                && Arrays.equals(allowed, product.allowed)
                && Arrays.equals(altered, product.altered);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(allowed) + Arrays.hashCode(altered)) + Boolean.hashCode(meeting);
    }
}
