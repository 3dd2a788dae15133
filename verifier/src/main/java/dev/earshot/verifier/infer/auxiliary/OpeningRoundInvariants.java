package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Presence;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The invariants that opening rounds establish. */
@NullMarked
final class OpeningRoundInvariants {
    private OpeningRoundInvariants() {}

    /** The system with them, under other names than those claimed. */
    static RoundSystem added(Protocol<?> protocol, RoundSystem system, Set<String> claimed) {
        if (system.places().opening() == 0) {
            return system;
        }
        List<GuidedClaim> found = new ArrayList<>(List.of(atStart(system)));
        ProtocolStructure.whole(protocol)
                .all()
                .filter(part -> part.start() > 0 && !part.isSequence())
                .forEach(part -> Presence.since(
                                system,
                                part.start(),
                                "references are set once " + part.type().getSimpleName() + " has started")
                        .ifPresent(found::add));
        Set<String> taken = FoundNames.taken(system);
        taken.addAll(claimed);
        return system.withFound(FoundNames.apart(found, taken));
    }

    /** No round leads back to the first opening round. */
    private static GuidedClaim atStart(RoundSystem system) {
        List<Term> equal = new ArrayList<>();
        for (Layout.Update update : system.initial().updates()) {
            List<Term> at = List.copyOf(update.arguments());
            equal.add(Terms.forAll(
                    update.arguments(),
                    Terms.eq(
                            Terms.apply(update.function(), at), Terms.apply(Tense.INITIAL.of(update.function()), at))));
        }
        if (system.speaksOf(Vocabulary.ALIVE)) {
            Var p = Var.fresh("p", Sort.PID);
            equal.add(Terms.forAll(p, Terms.apply(Vocabulary.ALIVE, p)));
        }
        return new GuidedClaim(
                GuidedClaim.Kind.INVARIANT_SINCE_START,
                "the opening starts in the initial state",
                system.rounds().get(0).where(),
                List.of(new GuidedClaim.At(0, Terms.and(equal), List.of())));
    }
}
