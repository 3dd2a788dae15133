package dev.earshot.runtime.identity;

/** SplitMix64, written out so that no JDK can change the frozen runs. Its finaliser is also their hash function. */
final class SplitMix64 {
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private long state;

    SplitMix64(long seed) {
        this.state = mix(0, seed);
    }

    /** A hash extended by one more number. */
    static long mix(long hash, long number) {
        long z = hash * 31 + number + GOLDEN_RATIO;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** From 0 to {@code bound - 1}. */
    int below(int bound) {
        state += GOLDEN_RATIO;
        return (int) ((mix(0, state) >>> 1) % bound);
    }

    /** True in one of this many cases. */
    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    /** The numbers from 0 to {@code size - 1} in a random order. */
    int[] permutation(int size) {
        int[] order = new int[size];
        for (int i = 0; i < size; i++) {
            int other = below(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }
}
