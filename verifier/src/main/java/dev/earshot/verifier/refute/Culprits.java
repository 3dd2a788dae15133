package dev.earshot.verifier.refute;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.validation.ExecutedStructure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says which part of a claim is false where a run breaks it: the claim as it was read is evaluated in the states that
 * the real code reached. It only explains a violation that the code has shown. If the logic and the code disagree, it
 * reports nothing.
 */
public final class Culprits {
    private final RoundSystem read;

    /** Explains by this system, as it was read and before anything was simplified. */
    public Culprits(RoundSystem read) {
        this.read = read;
    }

    /** The parts that are false where the run ends; none where that cannot be told. */
    public List<FalsePart> of(Trace trace) {
        Optional<Violation> violation = trace.violation();
        Optional<GuidedClaim> claim = violation.flatMap(it -> stated(it.claim()));
        if (claim.isEmpty()) {
            return List.of();
        }
        int first = first(trace);
        int last = violation.get().round() - first;
        boolean step = claim.get().kind() == GuidedClaim.Kind.STEP;
        int at = step ? last - 1 : last;
        if (at < 0 || last >= trace.states().size()) {
            return List.of();
        }
        Optional<GuidedClaim.At> reading = claim.get().at(read.places().place(first + at));
        try {
            return reading.map(it -> new FalseParts(it, claim.get().where(), structure(trace, at, last)).all())
                    .orElse(List.of());
        } catch (ArithmeticException e) {
            // a structure holds no integer beyond long
            return List.of();
        }
    }

    private Optional<GuidedClaim> stated(String name) {
        for (GoodRoundChain chain : read.terminations()) {
            for (GoodRoundChain.Link link : chain.links()) {
                if (name.equals(chain.name() + ": " + link.reached().name())
                        || name.equals(link.reached().name())) {
                    return Optional.of(link.reached());
                }
            }
        }
        return read.claims().stream().filter(claim -> name.equals(claim.name())).findFirst();
    }

    private static int first(Trace trace) {
        return trace.schedule()
                .start()
                .map(dev.earshot.specs.lockstep.Moment::round)
                .orElse(0);
    }

    /** The states around the place: before and after a round, or twice the same. */
    private Structure structure(Trace trace, int at, int last) {
        Schedule schedule = trace.schedule();
        int n = schedule.n();
        PidSet alive =
                schedule.start().map(dev.earshot.specs.lockstep.Moment::alive).orElseGet(() -> PidSet.all(n));
        for (HeardOfSets heard : schedule.rounds().subList(0, at)) {
            alive = alive.and(heard.safeKernel());
        }
        Map<Tense, List<List<Object>>> states = new EnumMap<>(Tense.class);
        states.put(
                Tense.INITIAL,
                schedule.start()
                        .map(dev.earshot.specs.lockstep.Moment::initial)
                        .orElseGet(() -> trace.states().get(0)));
        states.put(Tense.NOW, trace.states().get(at));
        states.put(Tense.AFTER, trace.states().get(last));
        HeardOfSets hearing = at < schedule.rounds().size() ? schedule.rounds().get(at) : HeardOfSets.complete(n);
        int phase = read.places().phase(first(trace) + at);
        return ExecutedStructure.of(
                read,
                new ExecutedStructure.Executed(
                        schedule.parameters(), phase, schedule.coordination(), alive, hearing, states));
    }
}
