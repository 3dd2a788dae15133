package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.ProvedPartFacts;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Says which obligations of a sequence follow from the proof of a part, and what the others may assume of it. */
@NullMarked
final class PartProofReuse {
    private final RoundSystem system;
    private final List<ProvedPartFacts> parts;

    PartProofReuse(RoundSystem system) {
        this.system = system;
        this.parts = system.settled();
    }

    private Optional<String> part(Predicate<ProvedPartFacts> shows) {
        return parts.stream().filter(shows).map(ProvedPartFacts::part).findFirst();
    }

    /** The part that has shown an invariant or a lemma. */
    Optional<String> ofClaim(ProofObligation it) {
        boolean isInduction = it.kind() == ProofObligation.Kind.INITIAL
                || it.kind() == ProofObligation.Kind.KEPT
                || it.kind() == ProofObligation.Kind.STEP;
        return part(part ->
                isInduction && part.claims().contains(it.claim()) && !(part.needsStart() && it.round() < part.from()));
    }

    /** The part that has shown where a good round leads. */
    Optional<String> ofLink(GoodRoundChain chain, int link) {
        return part(part -> part.terminations().contains(chain)
                || (part.goals().containsKey(chain) && link < chain.links().size() - 1));
    }

    /** What a part has shown of the end of a good round. */
    Term reached(GoodRoundChain chain, int link) {
        return link < chain.links().size() - 1
                ? Literal.TRUE
                : Terms.and(parts.stream()
                        .map(part -> part.goals().getOrDefault(chain, Literal.TRUE))
                        .toList());
    }

    /** The part that has shown that an operation of its rounds does not fail. The constructor is that of the sequence. */
    Optional<String> ofCode(OperationOrigin origin, int round, Definedness operation) {
        return part(part ->
                (origin == OperationOrigin.SEND || origin == OperationOrigin.UPDATE || origin == OperationOrigin.ENOUGH)
                        && system.sequencing().executes(part, round, operation));
    }

    /** The part that has shown that the code of a claim does not fail. */
    Optional<String> ofCode(GuidedClaim claim) {
        return part(part -> part.claims().contains(claim.name()));
    }

    /** The invariants of the first part at the end of its last round. They do not depend on the handover. */
    List<Sequent.Labelled> atHandover(Premises premises, int round) {
        return parts.stream()
                .filter(part -> part.from() == 0 && round == part.to() - 1)
                .flatMap(part -> system.claims().stream()
                        .filter(it -> it.isInvariant() && part.claims().contains(it.name())))
                .flatMap(it -> premises.atEnd(it, round).stream())
                .toList();
    }
}
