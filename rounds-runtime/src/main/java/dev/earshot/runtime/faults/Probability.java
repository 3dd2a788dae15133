package dev.earshot.runtime.faults;

/** Validates probabilities. */
final class Probability {
    private Probability() {}

    static double check(String name, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException(name + " must be between 0 and 1, but is " + probability);
        }
        return probability;
    }
}
