package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;

/** The settings of a verification. Its verdicts depend on these and on the protocol, not on the speed of the machine. */
public final class Options {
    /** Not the class itself, whose signature would then show the prover's types. */
    private record Values(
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
            boolean quick) {}

    private final Values values;

    /**
     * Programs begin with {@link #usual}.
     *
     * @hidden
     */
    @Internal
    public Options(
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
        this.values = new Values(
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
                quick);
    }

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

    /**
     * The settings for the solver's searches for runs and for cases of the validation.
     *
     * @hidden
     */
    @Internal
    public Settings searching() {
        return new Settings(
                values.proving.attempts(),
                values.running,
                values.proving.nMin(),
                values.proving.nCheck(),
                values.proving.nMax());
    }

    /** These options with another number of cases for the validation. */
    public Options validating(int cases) {
        return new Options(
                values.proving,
                values.running,
                values.runningInAll,
                values.runningTogether,
                values.largestRun,
                values.phases,
                cases,
                values.validationSeed,
                values.states,
                values.threads,
                values.quick);
    }

    /**
     * These options with larger budgets for proofs, and for the search for one run.
     *
     * @throws IllegalArgumentException unless the factor is from 1 to 100
     */
    public Options withEffortTimes(int factor) {
        return new Options(
                values.proving.times(factor),
                values.running,
                values.runningInAll * factor,
                values.runningTogether,
                values.largestRun,
                values.phases,
                values.validationCases,
                values.validationSeed,
                values.states,
                values.threads,
                values.quick);
    }

    /**
     * These options with so many obligations worked on at once.
     *
     * @throws IllegalArgumentException unless that is at least 1
     * @since 0.10.0
     */
    public Options withThreads(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of threads must be at least 1, not " + count);
        }
        return new Options(
                values.proving,
                values.running,
                values.runningInAll,
                values.runningTogether,
                values.largestRun,
                values.phases,
                values.validationCases,
                values.validationSeed,
                values.states,
                count,
                values.quick);
    }

    /** These options in quick mode, which looks for mistakes and proves nothing. */
    public Options quickly() {
        return new Options(
                values.proving,
                values.running,
                values.runningInAll,
                values.runningTogether,
                values.largestRun,
                values.phases,
                values.validationCases,
                values.validationSeed,
                values.states,
                values.threads,
                true);
    }

    /**
     * How proofs and counterexamples to induction are searched.
     *
     * @hidden
     */
    @Internal
    public Settings proving() {
        return values.proving;
    }

    /**
     * The effort for one search among the runs of one length and size.
     *
     * @hidden
     */
    @Internal
    public Effort running() {
        return values.running;
    }

    /** The effort for all searches for one run. */
    public long runningInAll() {
        return values.runningInAll;
    }

    /** The effort for all searches for runs that break claims. */
    public long runningTogether() {
        return values.runningTogether;
    }

    /** The largest n for which runs are searched. */
    public int largestRun() {
        return values.largestRun;
    }

    /** How many phases these runs have at most. */
    public int phases() {
        return values.phases;
    }

    /** How many random cases compare what was read with the running code. */
    public int validationCases() {
        return values.validationCases;
    }

    /** The seed of the first case. */
    public long validationSeed() {
        return values.validationSeed;
    }

    /** How many states of each group are explored to cross-check the proofs. */
    public long states() {
        return values.states;
    }

    /** How many obligations are worked on at once. */
    public int threads() {
        return values.threads;
    }

    /** Whether only mistakes are looked for, among few processes, and nothing is proved. */
    public boolean quick() {
        return values.quick;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Options that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** All the settings, so that different options give different texts. */
    @Override
    public String toString() {
        return values.toString();
    }
}
