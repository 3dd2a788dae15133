package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The claims of a system as obligations say them: of the initial state, and of the end of each round. */
final class Moved {
    /**
     * A claim said of another moment.
     *
     * @param inRange whether all values are ones that the logic has when the claim is evaluated there
     */
    record Said(Term formula, Term inRange) {}

    private final Map<GuidedClaim, Said> initially = new IdentityHashMap<>();
    /** By round. */
    private final List<Map<GuidedClaim, Said>> after = new ArrayList<>();

    Moved(RoundSystem system) {
        List<GuidedClaim> claims = new ArrayList<>(system.claims());
        for (GoodRoundChain chain : system.terminations()) {
            chain.links().forEach(link -> claims.add(link.reached()));
        }
        claims.forEach(claim -> claim.at(0).ifPresent(at -> initially.put(claim, said(at, system::initially))));
        int rounds = system.rounds().size();
        for (int round = 0; round < rounds; round++) {
            Map<GuidedClaim, Said> atEnd = new IdentityHashMap<>();
            for (GuidedClaim claim : claims) {
                int here = round;
                claim.at(system.places().place(round + 1))
                        .ifPresent(at -> atEnd.put(claim, said(at, term -> system.after(here, term))));
            }
            after.add(atEnd);
        }
    }

    private static Said said(GuidedClaim.At at, UnaryOperator<Term> move) {
        return new Said(move.apply(at.formula()), move.apply(Definedness.faithful(at.defined())));
    }

    Optional<Said> initially(GuidedClaim claim) {
        return Optional.ofNullable(initially.get(claim));
    }

    Optional<Said> after(int round, GuidedClaim claim) {
        return Optional.ofNullable(after.get(round).get(claim));
    }
}
