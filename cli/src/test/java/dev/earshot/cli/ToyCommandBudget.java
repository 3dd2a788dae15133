package dev.earshot.cli;

import dev.earshot.verifier.Options;

/**
 * Small budgets for tests of commands that would otherwise exhaust searches whose size they do not test. Proofs keep their
 * budgets, so a test that expects no proof is as strict as with the usual options.
 */
final class ToyCommandBudget {
    private static final int CASES = 200;

    /** With fewer states than usual, the verifier also does without the long samples of random runs. */
    private static final long STATES = 100;

    private ToyCommandBudget() {}

    static Options limited(Options options) {
        return new Options(
                options.proving(),
                options.running(),
                options.runningInAll(),
                options.runningTogether(),
                options.largestRun(),
                options.phases(),
                Math.min(CASES, options.validationCases()),
                options.validationSeed(),
                STATES,
                options.threads(),
                options.quick());
    }
}
