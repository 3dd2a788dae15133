package dev.earshot.verifier.variation.thresholds;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.prove.cache.StoredRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the search for a condition has found, as the store keeps it. It is not trusted: the condition is verified again, and
 * each run is executed again.
 *
 * @param runsIfWeakened for each inequality, a run in which it fails by one
 * @param demanding the claims that have joined those of the search
 * @param runs how many runs have excluded a point
 */
@NullMarked
record StoredCondition(
        List<Inequality> condition,
        List<Optional<Run>> runsIfWeakened,
        List<String> demanding,
        int runs,
        Optional<Run> lastRun) {
    /** The text of a trace file, and the claim that its run breaks. */
    record Run(String claim, String itf) {
        /** @throws IllegalArgumentException if the format has no text for some value */
        static Run of(Trace run, Protocol<?> protocol) {
            return new Run(
                    run.violation().map(Violation::claim).orElse(""),
                    ItfWriter.write(protocol.withParameters(run.schedule().parameters()), run.schedule()));
        }

        /** Empty unless it passes through the same states, and breaks the claim. */
        <P extends RoundProcess<?, ?>> Optional<Trace> executed(Protocol<P> protocol) {
            return StoredRun.replayed(itf, protocol::withParameters)
                    .map(Trace::schedule)
                    .map(it -> Trace.execute(protocol.withParameters(it.parameters()), it, claim))
                    .filter(run -> run.violation()
                            .filter(it -> it.claim().equals(claim))
                            .isPresent());
        }
    }

    /** Each of its runs with its execution; empty if one of them fails. */
    Optional<Map<Run, Trace>> executed(Protocol<?> protocol) {
        List<Run> all = Stream.concat(runsIfWeakened.stream(), Stream.of(lastRun))
                .flatMap(Optional::stream)
                .toList();
        Map<Run, Trace> executed = new HashMap<>();
        all.forEach(run -> run.executed(protocol).ifPresent(trace -> executed.put(run, trace)));
        return Optional.of(executed).filter(it -> it.keySet().containsAll(all));
    }
}
