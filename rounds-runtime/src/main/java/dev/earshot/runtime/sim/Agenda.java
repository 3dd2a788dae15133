package dev.earshot.runtime.sim;

import java.util.Arrays;

/**
 * The next event time of each of n entries: a tree of minima, so that the earliest is known at once and a change costs
 * log n.
 */
final class Agenda {
    private final int size;
    /** The children of i are 2i and 2i + 1; the leaf of p is size + p. */
    private final long[] least;

    /** Nobody has anything to do. */
    Agenda(int n) {
        size = n == 1 ? 1 : 2 * Integer.highestOneBit(n - 1);
        least = new long[2 * size];
        Arrays.fill(least, Long.MAX_VALUE);
    }

    /** The least time of all. */
    long first() {
        return least[1];
    }

    void set(int p, long time) {
        int i = size + p;
        least[i] = time;
        // to stop where nothing changes costs more in mispredicted branches than it saves
        for (long smaller = time; i > 1; i >>= 1) {
            smaller = Math.min(smaller, least[i ^ 1]);
            least[i >> 1] = smaller;
        }
    }

    /** The lowest from p on whose time is not after that; -1 if there is none. */
    int due(int p, long now) {
        if (p >= size) {
            return -1;
        }
        int i = p == 0 ? 1 : size + p;
        while (least[i] > now) {
            while ((i & 1) == 1) {
                i >>= 1;
                if (i == 0) {
                    return -1;
                }
            }
            i++;
        }
        while (i < size) {
            i = least[2 * i] <= now ? 2 * i : 2 * i + 1;
        }
        return i - size;
    }
}
