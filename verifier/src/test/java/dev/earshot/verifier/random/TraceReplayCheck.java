package dev.earshot.verifier.random;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.Optional;

/** Checks a trace as its reader would: it is written to a file, read, and executed in lock-step. */
final class TraceReplayCheck {
    private TraceReplayCheck() {}

    /**
     * What is wrong with the trace, if anything.
     *
     * @param isAssumed whether its rounds must satisfy the assumptions
     */
    static <P extends RoundProcess<?, ?>> Optional<String> fault(Protocol<P> any, Trace trace, boolean isAssumed) {
        Protocol<P> protocol = any.withParameters(trace.schedule().parameters());
        Recording recording =
                ItfFile.parse("trace", ItfWriter.write(protocol, trace)).decode(protocol);
        Schedule schedule = recording.schedule();
        String claim = recording.violation().orElse("");
        Optional<String> excluded = protocol.brokenConstraint(schedule.n());
        if (excluded.isPresent() || !isAssumed) {
            return excluded;
        }
        try {
            Trace again = Trace.execute(protocol, schedule, claim);
            // lock-step calls no enough(), and only the code of the claims that it watches
            boolean threwElsewhere =
                    claim.equals(Violation.DEFINEDNESS) && again.violation().isEmpty();
            return schedule.brokenAssumption(protocol, protocol.spec().assumptions())
                    .or(() -> threwElsewhere ? Optional.empty() : recording.firstDifference(again));
        } catch (ProtocolException threw) {
            return claim.equals(Violation.DEFINEDNESS) ? Optional.empty() : Optional.of(threw.getMessage());
        }
    }
}
