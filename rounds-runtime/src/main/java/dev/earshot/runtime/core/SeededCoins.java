package dev.earshot.runtime.core;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coins;

/**
 * Coin tosses that are a function of a seed, the process, the round, and how many were made there before; so a run can
 * be repeated, and nothing is kept.
 */
final class SeededCoins implements Coins {
    /** Hears of each coin toss of one process. */
    @FunctionalInterface
    interface Listener {
        void tossed(int round, boolean outcome);
    }

    private final Listener listener;
    private final Coins given;
    private long seed;
    private int round = INIT;
    private int tossed;

    /** Tells the listener of each toss, unless it is null; tosses the given coins, unless they are null. */
    SeededCoins(Listener listener, Coins given) {
        this.listener = listener;
        this.given = given;
    }

    void reset(long newSeed) {
        seed = newSeed;
        round = INIT;
        tossed = 0;
    }

    @Override
    public boolean toss(Pid process, int inRound) {
        boolean isCommon = inRound < INIT;
        if (inRound != round && !isCommon) {
            round = inRound;
            tossed = 0;
        }
        // deployed members agree on the lower half of their seeds only
        boolean outcome = given == null
                ? ((isCommon
                                        ? mix(mix((int) seed) + inRound)
                                        : mix(mix(mix(seed + inRound) + process.index()) + tossed++))
                                & 1)
                        != 0
                : given.toss(process, inRound);
        if (listener != null) {
            listener.tossed(inRound, outcome);
        }
        return outcome;
    }

    /** The finaliser of SplitMix64 (Steele, Lea, Flood, "Fast splittable pseudorandom number generators", 2014). */
    private static long mix(long z) {
        long x = z + 0x9e3779b97f4a7c15L;
        x = (x ^ (x >>> 30)) * 0xbf58476d1ce4e5b9L;
        x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
        return x ^ (x >>> 31);
    }
}
