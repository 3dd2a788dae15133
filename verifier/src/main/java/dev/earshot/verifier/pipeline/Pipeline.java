package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.independence.Readings;
import dev.earshot.verifier.session.Scheduler;
import java.util.List;
import java.util.Set;

/** The service behind every verifier. */
public final class Pipeline implements Backend {
    /** For the service loader. */
    public Pipeline() {}

    @Override
    public Report verify(Protocol<?> protocol, Set<String> claims, Backend.Setup setup, Scheduler scheduler) {
        try {
            return new Job<>(protocol, claims, setup, scheduler).report();
        } finally {
            Readings.withdraw(protocol);
        }
    }

    @Override
    public List<String> validate(Protocol<?> protocol, Reading reading, Backend.Setup setup, Scheduler scheduler) {
        return new Job<>(protocol, Set.of(), setup, scheduler)
                .translation(reading)
                .await()
                .notes();
    }
}
