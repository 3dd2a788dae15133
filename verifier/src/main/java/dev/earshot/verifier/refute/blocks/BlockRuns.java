package dev.earshot.verifier.refute.blocks;

import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The runs of an algorithm among blocks, up to a number of rounds, as one circuit. */
final class BlockRuns {
    final BlockUniverse universe;

    private final Circuit circuit;
    private final RoundSystem system;
    private final BlockStart start;

    /** One more than there are rounds. */
    private final List<BlockMoment> moments = new ArrayList<>();

    BlockRuns(RoundSystem system, BlockBounds bounds) {
        this.universe = new BlockUniverse(bounds);
        this.circuit = universe.circuit;
        this.system = system;
        this.start = new BlockStart(universe, system);
        RoundLayout places = system.places();
        moments.add(new BlockMoment(universe, system, 0, Cases.ZERO, start, start::state));
        for (int round = 1; round <= bounds.rounds(); round++) {
            moments.add(moments.get(round - 1).next(places.place(round), Cases.of(places.phase(round))));
        }
    }

    /** The constraints, and the assumptions of each round. */
    List<Proposition> premises() {
        List<Proposition> premises = new ArrayList<>();
        system.constraints().forEach(it -> premises.add(initially(it.at().get(0).formula())));
        for (BlockMoment moment : moments.subList(0, moments.size() - 1)) {
            for (GuidedClaim assumption : system.assumptions()) {
                assumption.at(moment.round().index()).ifPresent(at -> premises.add(moment.holds(at.formula())));
            }
        }
        return premises;
    }

    /** Whether a formula about n, the parameters or the initial state holds. */
    Proposition initially(Term formula) {
        return moments.get(0).holds(formula);
    }

    /** For each number of rounds from 0, the condition that the claim is false after them. */
    List<Proposition> violations(String claim) {
        if (claim.equals(Obligations.DEFINEDNESS)) {
            return exceptions();
        }
        return violations(system.claims().stream()
                .filter(it -> it.name().equals(claim) && it.kind() != GuidedClaim.Kind.REACHABLE)
                .findFirst()
                .orElseThrow(() -> new Unencodable("\"" + claim + "\", which is no claim about states or steps")));
    }

    private List<Proposition> violations(GuidedClaim claim) {
        int delay = claim.kind() == GuidedClaim.Kind.STEP ? 1 : 0;
        List<Proposition> violations = new ArrayList<>();
        for (int rounds = 0; rounds < moments.size(); rounds++) {
            Proposition isFalse = Proposition.FALSE;
            if (rounds >= delay) {
                BlockMoment moment = moments.get(rounds - delay);
                Optional<Term> formula = claim.at(moment.round().index()).map(GuidedClaim.At::formula);
                isFalse = formula.map(it -> moment.holds(it).not()).orElse(Proposition.FALSE);
            }
            violations.add(isFalse);
        }
        return violations;
    }

    /** For each number of rounds from 0, the condition that the code of the last one throws. */
    private List<Proposition> exceptions() {
        List<Proposition> exceptions = new ArrayList<>(List.of(Proposition.FALSE));
        for (BlockMoment moment : moments.subList(0, moments.size() - 1)) {
            exceptions.add(moment.round().defined().stream()
                    .filter(each -> each.kind() == Definedness.Kind.DEFINED && each.exact())
                    .map(each -> moment.holds(each.closed()).not())
                    .reduce(Proposition.FALSE, circuit::or));
        }
        return exceptions;
    }

    Schedule schedule(Class<?> type, Assignment solution, int rounds) {
        return new ScheduleDecoder(universe, system, solution).schedule(type, start, moments.subList(0, rounds));
    }
}
