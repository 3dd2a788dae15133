package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.prove.reduction.Tier;
import java.util.Comparator;
import java.util.List;

/**
 * How the prover searches.
 *
 * @param attempts the budget and the seed of each tier; one that is missing takes those with the largest budget
 * @param finite the effort for one search for a counterexample with fixed n
 * @param nMin the smallest n searched
 * @param nCheck every n from nMin to this one is searched before a proof is tried; a proof must agree with the result
 * @param nMax if no proof is found, every n up to this one is searched
 */
public record Settings(List<Attempt> attempts, Effort finite, int nMin, int nCheck, int nMax) {
    /**
     * One way to try a proof for all n.
     *
     * @param tier how many instances are allowed
     * @param effort how much solving is allowed
     * @param seed the solver's random seed
     */
    public record Attempt(Tier tier, Effort effort, int seed) {}

    private static final int MOST = 100;

    /** The settings that prove the algorithms of this project. */
    public static final Settings USUAL = seeded(0);

    /** Settings of these parts. */
    public Settings {
        attempts = List.copyOf(attempts);
        if (nMin < 1 || nCheck < nMin || nMax < nCheck) {
            throw new IllegalArgumentException("n is searched from " + nMin + " to " + nCheck + ", then to " + nMax
                    + "; these must be at least 1 and not decrease");
        }
    }

    /**
     * These settings with larger budgets for proofs.
     *
     * @param factor from 1 to 100
     */
    public Settings times(int factor) {
        if (factor < 1 || factor > MOST) {
            throw new IllegalArgumentException("the effort is " + factor + " times the usual one; give 1 to " + MOST);
        }
        List<Attempt> longer = attempts.stream()
                .map(it -> new Attempt(it.tier(), it.effort().times(factor), it.seed()))
                .toList();
        return new Settings(longer, finite, nMin, nCheck, nMax);
    }

    /** The attempts for the strategies of a tier. A tier that the settings lack gets the largest budget among them. */
    List<Attempt> attemptsOf(Tier tier) {
        List<Attempt> own = attempts.stream().filter(it -> it.tier() == tier).toList();
        return own.isEmpty()
                ? attempts.stream()
                        .max(Comparator.comparingLong(it -> it.effort().perCheck()))
                        .stream()
                        .toList()
                : own;
    }

    /** The usual settings with another random seed for the solver. */
    public static Settings seeded(int seed) {
        return new Settings(
                List.of(
                        new Attempt(Tier.LEAN, Effort.USUAL, seed),
                        new Attempt(Tier.WHOLE, Effort.USUAL, seed),
                        new Attempt(Tier.EAGER, Effort.USUAL, seed),
                        new Attempt(Tier.RICH, Effort.LARGE, seed + 1),
                        new Attempt(Tier.SENDERS, new Effort(2_000_000, 4_000_000), seed),
                        new Attempt(Tier.NARROW, new Effort(2_000_000, 4_000_000), seed),
                        new Attempt(Tier.QUORUMS, new Effort(5_000_000, 10_000_000), seed)),
                new Effort(20_000_000, 20_000_000),
                1,
                4,
                7);
    }
}
