package dev.earshot.protocols.mutation;

import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * An algorithm with one mistake.
 *
 * @param name what is different, unique in its algorithm
 * @param round the place in the phase of the round that is different; absent if it is what all rounds assume
 */
record Mutant(String name, OptionalInt round, RoundSystem system) {
    private static final Set<ProofObligation.Kind> OF_ROUNDS =
            Set.of(ProofObligation.Kind.KEPT, ProofObligation.Kind.STEP, ProofObligation.Kind.LINK);
    private static final Set<ProofObligation.Kind> OF_ASSUMPTIONS = Set.of(
            ProofObligation.Kind.INITIAL,
            ProofObligation.Kind.KEPT,
            ProofObligation.Kind.STEP,
            ProofObligation.Kind.LINK,
            ProofObligation.Kind.FOLLOWS,
            ProofObligation.Kind.DEFINED);

    /** The obligations that the mistake changes; the others are those of the correct algorithm. */
    List<ProofObligation> obligations() {
        return Obligations.of(system).stream()
                .filter(it -> (round.isPresent() ? OF_ROUNDS : OF_ASSUMPTIONS).contains(it.kind()))
                .filter(it -> round.isEmpty() || it.round() == round.getAsInt())
                .toList();
    }
}
