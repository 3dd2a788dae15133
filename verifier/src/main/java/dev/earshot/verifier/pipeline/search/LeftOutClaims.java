package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ClaimKind;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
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
    static List<ClaimReport> among(Map<String, Trace> broken, ProofProblem<?> problem) {
        if (broken.isEmpty()) {
            return List.of();
        }
        RoundSystem system = problem.system();
        List<ClaimReport> refuted = new ArrayList<>();
        for (GuidedClaim claim : auxiliary(problem)) {
            Optional.ofNullable(broken.get(claim.name()))
                    .ifPresent(run ->
                            refuted.add(verdict(claim.name(), ClaimKind.of(claim), claim.where(), run, problem)));
        }
        for (GoodRoundChain chain : system.terminations()) {
            Optional.ofNullable(broken.get(chain.name()))
                    .ifPresent(run ->
                            refuted.add(verdict(chain.name(), ClaimKind.TERMINATION, chain.where(), run, problem)));
        }
        boolean othersRemain =
                refuted.size() < system.claims().size() + system.terminations().size();
        return refuted.size() == broken.size() && othersRemain ? refuted : List.of();
    }

    /** The invariants and lemmas that are no goals. */
    private static List<GuidedClaim> auxiliary(ProofProblem<?> problem) {
        // a sequence has the goals of its parts among its invariants, and their proofs rest on all of these
        if (ProtocolStructure.whole(problem.protocol()).isSequence()) {
            return List.of();
        }
        Set<String> kept = new HashSet<>(Goals.of(problem.protocol().spec()));
        // the proofs of told results rest on irrevocability, also where it is stated as a lemma
        problem.protocol().spec().claims().stream()
                .filter(ConsensusClaims::justifiesTelling)
                .forEach(claim -> kept.add(claim.name()));
        return problem.system().claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) && !kept.contains(claim.name()))
                .toList();
    }

    private static ClaimReport verdict(
            String name, ClaimKind kind, CodePlace where, Trace run, ProofProblem<?> problem) {
        return new ClaimReport(
                name,
                kind.id(),
                Place.of(problem.className(), where),
                problem.refutedBy(run),
                new VerdictScopeBuilder(problem.protocol(), problem.system(), List.of())
                        .ofRuns(List.of())
                        .ofRun(),
                List.of());
    }
}
