package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.prove.obligation.VerdictScopeBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the refuted claims that a verification leaves out, since they say nothing against the algorithm's safety. Each is
 * reported as refuted, and all obligations are generated again as if it had never been stated. So no proof rests on it.
 *
 * <p>After a correct edit of an algorithm, an invariant that described the old code is often false, while agreement still
 * holds. And a termination is false as soon as its author has asked for too few good rounds.
 */
final class LeftOutClaims {
    private LeftOutClaims() {}

    /**
     * The verdicts on the claims that these runs break, if each is a termination or only serves a proof, and others remain.
     * Otherwise there are none: beside a broken goal or an exception, the algorithm itself has to be mended.
     */
    static List<ClaimReport> among(Map<String, Trace> broken, ObligationContext<?> context) {
        if (broken.isEmpty() || context.options.quick() || context.scheduler.isCancelled()) {
            return List.of();
        }
        RoundSystem system = context.system;
        List<ClaimReport> refuted = new ArrayList<>();
        for (GuidedClaim claim : auxiliary(context)) {
            Optional.ofNullable(broken.get(claim.name()))
                    .ifPresent(run -> refuted.add(
                            verdict(claim.name(), VerdictDerivation.kindOf(claim), claim.where(), run, context)));
        }
        for (GoodRoundChain chain : system.terminations()) {
            Optional.ofNullable(broken.get(chain.name()))
                    .ifPresent(run -> refuted.add(verdict(chain.name(), "termination", chain.where(), run, context)));
        }
        boolean othersRemain =
                refuted.size() < system.claims().size() + system.terminations().size();
        return refuted.size() == broken.size() && othersRemain ? refuted : List.of();
    }

    /** The invariants and lemmas that are no goals. */
    private static List<GuidedClaim> auxiliary(ObligationContext<?> context) {
        // a sequence has the goals of its parts among its invariants, and their proofs rest on all of these
        if (ProtocolStructure.whole(context.protocol).isSequence()) {
            return List.of();
        }
        Set<String> kept = new HashSet<>(Goals.of(context.protocol.spec()));
        // the proofs of told results rest on irrevocability, also where it is stated as a lemma
        kept.addAll(ResultNotes.names(context.protocol.spec().claims(), ResultNotes::justifiesTelling));
        return context.system.claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) && !kept.contains(claim.name()))
                .toList();
    }

    private static ClaimReport verdict(
            String name, String kind, CodePlace where, Trace run, ObligationContext<?> context) {
        String className = context.protocol.type().getName();
        return new ClaimReport(
                name,
                kind,
                Place.of(className, where),
                new Verdict.Refuted(run, ObligationProver.parts(context.culprits, className, run)),
                new VerdictScopeBuilder(context.protocol, context.system, List.of())
                        .ofRuns(List.of())
                        .ofRun(),
                List.of());
    }
}
