package dev.earshot.verifier.pipeline;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows one run of a verification before its report. Runs are offered only at fixed points of the stages, so the
 * choice does not depend on timing. If a costly search later finds a smaller run, the report has that too. For the thread
 * that runs the stages.
 */
final class FirstRefutation {
    private record Claim(String name, String kind, Place where) {}

    private final ObligationContext<?> context;
    private final String className;
    private final Map<String, Trace> postponed = new HashMap<>();
    private boolean isShown;

    /** @param context has all stated claims, also the invariants that are left out later */
    FirstRefutation(ObligationContext<?> context) {
        this.context = context;
        this.className = context.protocol.type().getName();
    }

    /** Keeps the runs against invariants that are left out. They wait for the cheap searches for a run against a goal. */
    void postpone(Map<String, Trace> broken) {
        postponed.putAll(broken);
    }

    /** Shows a run against a property, a step or a termination. */
    void showIfOfGoal(Map<String, Trace> broken) {
        Stream<Claim> terminations = context.system.terminations().stream()
                .map(chain -> new Claim(chain.name(), "termination", Place.of(className, chain.where())));
        show(Stream.concat(stated(false), terminations), broken);
    }

    /** Shows a run against a goal if there is one, else one that throws. */
    void showIfAlgorithmIsWrong(Map<String, Trace> broken) {
        showIfOfGoal(broken);
        String file = context.system.rounds().get(0).where().file();
        show(Stream.of(new Claim(Obligations.DEFINEDNESS, "definedness", new Place(className, file, 0))), broken);
    }

    /** The same, or else a run against an invariant. */
    void show(Map<String, Trace> broken) {
        showIfAlgorithmIsWrong(broken);
        show(stated(true), postponed);
        show(stated(true), broken);
    }

    private Stream<Claim> stated(boolean isAuxiliary) {
        return context.system.claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) == isAuxiliary)
                .map(this::claim);
    }

    private Claim claim(GuidedClaim stated) {
        return new Claim(stated.name(), VerdictDerivation.kindOf(stated), Place.of(className, stated.where()));
    }

    private void show(Stream<Claim> candidates, Map<String, Trace> broken) {
        if (isShown || broken.isEmpty() || context.scheduler.isCancelled()) {
            return;
        }
        candidates
                .flatMap(
                        claim -> Optional.ofNullable(broken.get(claim.name())).map(run -> refuted(claim, run)).stream())
                .findFirst()
                .ifPresent(refuted -> {
                    isShown = true;
                    context.progress.firstRefutation(refuted);
                });
    }

    private ClaimReport refuted(Claim claim, Trace run) {
        Verdict verdict = new Verdict.Refuted(run, ObligationProver.parts(context.culprits, className, run));
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), verdict, "", List.of());
    }
}
