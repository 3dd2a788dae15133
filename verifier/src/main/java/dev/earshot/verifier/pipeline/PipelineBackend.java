package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.VerificationBackend;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.crosscheck.ReadProtocol;
import dev.earshot.verifier.crosscheck.ReadingValidation;
import dev.earshot.verifier.independence.TranslationCache;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.store.TaskResultCache;
import java.util.List;
import java.util.Set;

/** The service behind every verifier. It runs a {@link VerificationPipeline}. */
public final class PipelineBackend implements VerificationBackend {
    /** For the service loader. */
    public PipelineBackend() {}

    @Override
    public Report verify(
            Protocol<?> protocol,
            Set<String> claims,
            VerificationBackend.Setup setup,
            VerificationScheduler scheduler) {
        try {
            return new VerificationPipeline<>(protocol, claims, setup, scheduler).run();
        } finally {
            TranslationCache.withdraw(protocol);
        }
    }

    @Override
    public List<String> validate(
            Protocol<?> protocol, Reading reading, VerificationBackend.Setup setup, VerificationScheduler scheduler) {
        TaskResultCache results = VerificationPipeline.results(setup, scheduler);
        return ReadingValidation.gaps(new ReadProtocol<>(protocol, reading, setup, results, scheduler));
    }
}
