package dev.earshot.verifier;

import dev.earshot.verifier.smt.Effort;
import dev.earshot.verifier.smt.Settings;

/**
 * The settings of a verification. Its verdicts depend on these and on the protocol, not on the speed of the machine.
 *
 * @param proving how proofs and counterexamples to induction are searched
 * @param running the effort for one search among the runs of one length and size
 * @param runningInAll the effort for all such searches for one run
 * @param runningTogether the effort for all searches for runs that break claims
 * @param largestRun the largest n for which runs are searched
 * @param phases how many phases these runs have at most
 * @param validationCases how many random cases compare what was read with the running code
 * @param validationSeed the seed of the first case
 * @param states how many states of each group are explored to cross-check the proofs
 * @param threads how many obligations are worked on at once
 * @param quick whether only mistakes are looked for, among few processes, and nothing is proved
 */
public record Options(
        Settings proving,
        Effort running,
        long runningInAll,
        long runningTogether,
        int largestRun,
        int phases,
        int validationCases,
        long validationSeed,
        long states,
        int threads,
        boolean quick) {
    /** The options that decide the protocols of this project. */
    public static Options usual() {
        return seeded(0);
    }

    /** The usual options with another random seed for the solver. */
    public static Options seeded(int seed) {
        return new Options(
                Settings.seeded(seed),
                new Effort(6_000_000, 6_000_000),
                12_000_000,
                10_000_000,
                7,
                3,
                2_000,
                1,
                1_000,
                Runtime.getRuntime().availableProcessors(),
                false);
    }

    /** The settings for the solver's searches for runs and for cases of the validation. */
    Settings searching() {
        return new Settings(proving.attempts(), running, proving.nMin(), proving.nCheck(), proving.nMax());
    }

    /** These options with another number of cases for the validation. */
    public Options validating(int cases) {
        return new Options(
                proving,
                running,
                runningInAll,
                runningTogether,
                largestRun,
                phases,
                cases,
                validationSeed,
                states,
                threads,
                quick);
    }

    /**
     * These options with larger budgets for proofs, and for the search for one run.
     *
     * @throws IllegalArgumentException unless the factor is from 1 to 100
     */
    public Options withEffortTimes(int factor) {
        return new Options(
                proving.times(factor),
                running,
                runningInAll * factor,
                runningTogether,
                largestRun,
                phases,
                validationCases,
                validationSeed,
                states,
                threads,
                quick);
    }

    /** These options in quick mode, which looks for mistakes and proves nothing. */
    public Options quickly() {
        return new Options(
                proving,
                running,
                runningInAll,
                runningTogether,
                largestRun,
                phases,
                validationCases,
                validationSeed,
                states,
                threads,
                true);
    }
}
