package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.reduction.systems.MeetingLaw;
import dev.earshot.verifier.prove.reduction.systems.QuorumAbstraction;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy.Premises;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * A sequent in which quorums are only names.
 *
 * @param proofsOfLaws the steps that a proof of it needs to become a proof of the original
 */
@NullMarked
record AbstractedSequent(Sequent sequent, List<Certificate.Step> proofsOfLaws) {
    /** The form of the sequent with these premises; empty if it gets no law. */
    static Optional<AbstractedSequent> of(Sequent sequent, Premises premises, QuorumLaws laws) {
        Set<Certificate> used = new LinkedHashSet<>();
        Predicate<MeetingLaw> holds = law -> {
            Optional<Certificate> proof = laws.proof(law);
            proof.ifPresent(used::add);
            return proof.isPresent();
        };
        Optional<Sequent> named = premises == Premises.LAWS_OF_PARTS
                ? QuorumAbstraction.byParts(sequent, laws.names(), holds)
                : QuorumAbstraction.byWholes(sequent, laws.names(), holds);
        return named.filter(any -> !used.isEmpty())
                .map(it -> new AbstractedSequent(
                        it,
                        used.stream()
                                .flatMap(proof -> proof.steps().stream())
                                .distinct()
                                .toList()));
    }
}
