package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.End;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.ToldRunWatch;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Judges the results that the processes of one instance were told. Each must be one that some process has computed, and
 * the claims must hold with them.
 */
@NullMarked
final class ToldResultsWatch {
    private final List<Object> computed = new ArrayList<>();

    /** Stays empty where the run is read from a record, which only says who was told. */
    private final Map<Pid, Object> values = new LinkedHashMap<>();

    private PidSet told = PidSet.empty();

    void computed(Object value) {
        computed.add(value);
    }

    void learned(Pid p, Object value) {
        values.put(p, value);
    }

    void ended(Pid p, End reason) {
        if (reason == End.LEARNED) {
            told = told.with(p);
        }
    }

    /** The run up to where a told result is wrong, if one is. Call this when all processes have stopped. */
    <P extends RoundProcess<?, ?>> Optional<Trace> refuting(Protocol<P> protocol, Supplier<Schedule> run) {
        PidSet unjudged = told;
        told = PidSet.empty();
        if (unjudged.isEmpty()) {
            return Optional.empty();
        }
        Schedule schedule = run.get();
        return values.entrySet().stream()
                .filter(it -> computed.stream().allMatch(value -> Content.differ(value, it.getValue())))
                .findFirst()
                .map(it -> forged(protocol, schedule, it.getKey(), it.getValue()))
                .or(() -> ToldRunWatch.refuting(protocol, schedule, unjudged, values));
    }

    private static <P extends RoundProcess<?, ?>> Trace forged(
            Protocol<P> protocol, Schedule schedule, Pid p, Object value) {
        Trace trace = Trace.execute(protocol, schedule, "");
        // nobody is told a result unless agreement is claimed
        Claim<P> agreement = protocol.spec().claims().stream()
                .filter(claim -> claim instanceof Claim.OfState<P> state
                        && Consensus.agreement().getClass().isInstance(state.claim()))
                .findFirst()
                .orElseThrow();
        Violation violation = new Violation(
                agreement.name(),
                agreement.where(),
                schedule.rounds().size(),
                List.of(p),
                p + " took the result " + StateFields.show(value) + ", which no process has output");
        return trace.withViolation(Optional.of(violation));
    }
}
