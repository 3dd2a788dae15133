package dev.earshot.verifier;

import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;

/**
 * Small budgets for tests that verify toys. Every check of a verification still runs, with fewer validation cases,
 * fewer explored states, smaller groups and less solver effort. The system property {@code earshot.test.full}, which {@code -Pheavy}
 * sets, lifts the limits.
 */
public final class ToyBudget {
    private static final boolean FULL = Boolean.getBoolean("earshot.test.full");
    private static final int CASES = 20;
    private static final long STATES = 20;
    private static final int CHECKED = 3;
    private static final int LARGEST_RUN = 4;
    private static final Effort EFFORT = new Effort(1_000_000, 1_500_000);

    private ToyBudget() {}

    /** A verifier with the usual options, limited. */
    public static Verifier verifier() {
        return new Verifier(options(), Progress.none(), Reader.create());
    }

    /** As {@link #verifier()}, with at most this many validation cases even if the limits are lifted. */
    public static Verifier verifier(int cases) {
        return new Verifier(options(cases), Progress.none(), Reader.create());
    }

    /** The usual options, limited. */
    public static Options options() {
        return limited(Options.usual());
    }

    /** As {@link #options()}, with at most this many validation cases even if the limits are lifted. */
    public static Options options(int cases) {
        return limited(Options.usual().validating(cases));
    }

    /** These options, limited. */
    public static Options limited(Options options) {
        if (FULL) {
            return options;
        }
        Settings proving = options.proving();
        return new Options(
                new Settings(
                        proving.attempts().stream()
                                .map(attempt -> new Settings.Attempt(attempt.tier(), EFFORT, attempt.seed()))
                                .toList(),
                        EFFORT,
                        proving.nMin(),
                        CHECKED,
                        proving.nMax()),
                EFFORT,
                4 * EFFORT.perCheck(),
                2 * EFFORT.perCheck(),
                LARGEST_RUN,
                options.phases(),
                Math.min(CASES, options.validationCases()),
                options.validationSeed(),
                STATES,
                options.threads(),
                options.quick());
    }
}
