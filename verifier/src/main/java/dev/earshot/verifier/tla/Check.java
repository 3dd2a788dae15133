package dev.earshot.verifier.tla;

import java.util.Optional;

/**
 * One run of TLC.
 *
 * @param configuration the name of its file, without {@code .cfg}
 * @param claim the only claim that it checks, if it has just one
 * @param instance the values of the constants, as in {@code N = 3, Values = {0, 1}}
 */
public record Check(
        String configuration,
        String module,
        Optional<String> claim,
        Expectation expectation,
        Bounds bounds,
        String instance) {
    /** What Earshot's runs say of the instance. */
    public enum Expectation {
        /** No run against the claims is known. */
        NO_ERROR,
        /** A run breaks a claim. */
        VIOLATION,
        /** A run reaches the claim, so TLC reports that its negation is violated. */
        REACHED
    }
}
