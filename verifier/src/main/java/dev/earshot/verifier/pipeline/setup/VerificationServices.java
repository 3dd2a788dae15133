package dev.earshot.verifier.pipeline.setup;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.VerificationBudget;
import dev.earshot.verifier.prove.session.VerificationScheduler;

/**
 * What all tasks of one verification work with, whichever problem they work on.
 *
 * @param results the stored results of earlier verifications
 * @param scheduler the threads and the solvers
 */
public record VerificationServices(VerificationSetup setup, TaskResultCache results, VerificationScheduler scheduler) {
    /** Services that store nothing once a task may have been cut short. */
    public VerificationServices(VerificationSetup setup, VerificationScheduler scheduler) {
        this(
                setup,
                new TaskResultCache(
                        setup.store(),
                        () -> scheduler.isCancelled() || scheduler.stoppedByClock() > 0 || scheduler.lacksLaws(),
                        scheduler.attempts()),
                scheduler);
    }

    public Options options() {
        return setup.options();
    }

    public Progress progress() {
        return setup.progress();
    }

    public InferenceMode inference() {
        return setup.inference();
    }

    /** What is left for the searches of this verification. */
    public VerificationBudget budget() {
        return scheduler.budget();
    }

    /** These units of the usual options, in proportion to the effort of those in force. */
    public long scaled(long units) {
        return (long) ((double) options().runningInAll() / Options.usual().runningInAll() * units);
    }

    /** Whether this verification takes the step. */
    public boolean runs(OptionalStep step) {
        return setup.runs(step);
    }

    /** Whether missing invariants are searched, proved and used. */
    public boolean infers() {
        return inference() == InferenceMode.PROVE && runs(OptionalStep.INFERENCE);
    }
}
