package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.obligation.VerdictScopeBuilder;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Chooses the false invariants that a verification leaves out. After a correct edit of an algorithm, an invariant that
 * described the old code is often false, while agreement still holds. That invariant is reported as refuted, and all
 * obligations are generated again as if it had never been stated. So no proof rests on it.
 */
final class FalseInvariants {
    private FalseInvariants() {}

    /**
     * The verdicts on the claims that these runs break, if all of them only serve a proof and others remain. Otherwise
     * there are none: beside a broken goal or an exception, the algorithm itself has to be mended.
     */
    static List<ClaimReport> among(Map<String, Trace> broken, ObligationContext<?> context) {
        RoundSystem system = context.system;
        Set<String> kept = new HashSet<>(Goals.of(context.protocol.spec()));
        // the proofs of told results rest on irrevocability, also where it is stated as a lemma
        kept.addAll(ResultNotes.names(context.protocol.spec().claims(), ResultNotes::justifiesTelling));
        List<GuidedClaim> refuted = system.claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) && !kept.contains(claim.name()))
                .filter(claim -> broken.containsKey(claim.name()))
                .toList();
        boolean othersRemain =
                refuted.size() < system.claims().size() + system.terminations().size();
        return refuted.size() == broken.size() && othersRemain && mayLeaveOut(context)
                ? refuted.stream()
                        .map(claim -> verdict(claim, Objects.requireNonNull(broken.get(claim.name())), context))
                        .toList()
                : List.of();
    }

    /**
     * A sequence has the goals of its parts among its invariants, and takes proofs from the parts that rest on all of these.
     */
    private static boolean mayLeaveOut(ObligationContext<?> context) {
        return !context.options.quick()
                && !context.scheduler.isCancelled()
                && !ProtocolStructure.whole(context.protocol).isSequence();
    }

    private static ClaimReport verdict(GuidedClaim claim, Trace run, ObligationContext<?> context) {
        String className = context.protocol.type().getName();
        return new ClaimReport(
                claim.name(),
                VerdictDerivation.kindOf(claim),
                ApiTypeFactory.place(className, claim.where()),
                new Verdict.Refuted(run, ObligationProver.parts(context.culprits, className, run)),
                new VerdictScopeBuilder(context.protocol, context.system, List.of())
                        .ofRuns(List.of())
                        .ofRun(),
                List.of());
    }
}
