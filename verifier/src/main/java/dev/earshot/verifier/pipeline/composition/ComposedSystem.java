package dev.earshot.verifier.pipeline.composition;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.transition.ProvedPartFacts;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A system with what is known of its parts.
 *
 * @param notes what its verdicts rest on
 */
public record ComposedSystem(RoundSystem system, List<String> notes) {
    /** Verifies the parts of a sequence, each on its own. The claims of one that is of no use stay to be proved. */
    public static <P extends RoundProcess<?, ?>> ComposedSystem of(
            Protocol<P> protocol, Reading reading, Function<Protocol<?>, Report> verifier) {
        RoundSystem system = reading.orElseThrow();
        if (!ProtocolStructure.whole(protocol).isSequence()) {
            return new ComposedSystem(system, List.of());
        }
        List<ProvedPartFacts> settled = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (SequenceSide side : SequenceSide.values()) {
            SequentialCompositionRule<P> rule = new SequentialCompositionRule<>(protocol, reading, side);
            Optional<String> obstacle = rule.obstacle();
            if (obstacle.isEmpty()) {
                Report report = verifier.apply(rule.part());
                obstacle = rule.obstacle(report);
                if (obstacle.isEmpty()) {
                    settled.add(rule.settled(report));
                    notes.add(restsOn(rule.label(), report));
                }
            }
            obstacle.ifPresent(why -> notes.add("no proof of " + rule.label() + " is used, since " + why
                    + "; its claims are checked within the sequence"));
        }
        if (!system.parameters().isEmpty()
                && ProtocolStructure.whole(protocol)
                        .all()
                        .skip(1)
                        .anyMatch(part -> !ClassParameters.of(part.type())
                                .describedNames()
                                .isEmpty())) {
            notes.add(
                    "the verdicts cover only parameters that keep those of each part between -2^24 and 2^24; engines refuse others");
        }
        return new ComposedSystem(system.withSettled(settled), notes);
    }

    private static String restsOn(String part, Report report) {
        List<Report.ObligationReport> all = report.claims().stream()
                .flatMap(it -> it.obligations().stream())
                .toList();
        long cached = all.stream().filter(Report.ObligationReport::cached).count();
        return "the verdicts rest on the proof of " + part + " on its own: " + all.size() + " obligations"
                + (cached == 0 ? "" : ", " + cached + " from the cache");
    }
}
