package dev.earshot.protocols.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** The only source of randomness of a run. */
final class SeededRandom {
    private final SplittableRandom random;

    SeededRandom(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** An independent generator, so that what a member draws does not shift the faults. */
    SplittableRandom split() {
        return random.split();
    }

    /** Independent dice, so that the faults of a seed do not depend on how many frames the members send. */
    SeededRandom fork() {
        return new SeededRandom(random.nextLong());
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    boolean percent(int chance) {
        return chance > 0 && random.nextInt(100) < chance;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Uniform, with both ends included. */
    long between(long least, long most) {
        return random.nextLong(least, most + 1);
    }

    /** About log-uniform, so that each order of magnitude is as likely; {@code 0 < least <= most}. */
    long spread(long least, long most) {
        long from = least << random.nextInt(64 - Long.numberOfLeadingZeros(most / least));
        return between(from, Math.min(most, 2 * from));
    }

    int among(int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T among(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
