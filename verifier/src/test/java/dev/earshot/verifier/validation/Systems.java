package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;

/** Systems that differ from a given one in a part. */
final class Systems {
    private Systems() {}

    static RoundRelation relation(
            RoundRelation of, Term sends, List<Layout.Update> updates, List<Definedness> defined) {
        return new RoundRelation(
                of.index(),
                of.name(),
                of.messageType(),
                of.where(),
                of.sender(),
                of.process(),
                sends,
                of.message(),
                of.arrival(),
                of.values(),
                updates,
                of.operators(),
                of.coins(),
                defined,
                of.waiting(),
                of.isOutputRead(),
                of.branches());
    }

    static RoundSystem with(RoundSystem of, RoundRelation round) {
        List<RoundRelation> rounds = new ArrayList<>(of.rounds());
        rounds.set(round.index(), round);
        return with(of, rounds, of.claims());
    }

    static RoundSystem with(RoundSystem of, List<RoundRelation> rounds, List<GuidedClaim> claims) {
        return with(of, of.initial(), rounds, claims);
    }

    static RoundSystem with(
            RoundSystem of, InitialState initial, List<RoundRelation> rounds, List<GuidedClaim> claims) {
        return new RoundSystem(
                of.name(),
                of.variables(),
                of.parameters(),
                of.constraints(),
                initial,
                rounds,
                of.presence(),
                of.assumptions(),
                of.enforced(),
                claims,
                of.terminations(),
                of.sequencing(),
                of.counters());
    }
}
