package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.crosscheck.ReadProtocol;
import dev.earshot.verifier.crosscheck.ReadingValidation;
import dev.earshot.verifier.independence.Readings;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.store.Results;
import java.util.List;
import java.util.Set;

/** The service behind every verifier. It runs a {@link Verification}. */
public final class PipelineBackend implements Backend {
    /** For the service loader. */
    public PipelineBackend() {}

    @Override
    public Report verify(Protocol<?> protocol, Set<String> claims, Backend.Setup setup, Scheduler scheduler) {
        try {
            return new Verification<>(protocol, claims, setup, scheduler).run();
        } finally {
            Readings.withdraw(protocol);
        }
    }

    @Override
    public List<String> validate(Protocol<?> protocol, Reading reading, Backend.Setup setup, Scheduler scheduler) {
        Results results = Verification.results(setup, scheduler);
        return ReadingValidation.gaps(new ReadProtocol<>(protocol, reading, setup, results, scheduler));
    }
}
