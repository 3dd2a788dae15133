package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.proof.ClaimKind;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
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
    private record Claim(String name, ClaimKind kind, Place where) {}

    private final ProofProblem<?> problem;
    private final VerificationServices services;
    private final String className;
    private final Map<String, Trace> postponed = new HashMap<>();
    private boolean isShown;

    /** @param problem has all stated claims, also the invariants that are left out later */
    FirstRefutation(ProofProblem<?> problem, VerificationServices services) {
        this.problem = problem;
        this.services = services;
        this.className = problem.className();
    }

    /** Keeps the runs against invariants that are left out. They wait for the cheap searches for a run against a goal. */
    void postpone(Map<String, Trace> broken) {
        postponed.putAll(broken);
    }

    /** Shows a run against a property, a step or a termination. */
    void showIfOfGoal(Map<String, Trace> broken) {
        Stream<Claim> terminations = problem.system().terminations().stream()
                .map(chain -> new Claim(chain.name(), ClaimKind.TERMINATION, Place.of(className, chain.where())));
        show(Stream.concat(stated(false), terminations), broken);
    }

    /** Shows a run against a goal if there is one, else one that throws. */
    void showIfAlgorithmIsWrong(Map<String, Trace> broken) {
        showIfOfGoal(broken);
        String file = problem.system().rounds().get(0).where().file();
        show(
                Stream.of(new Claim(Obligations.DEFINEDNESS, ClaimKind.DEFINEDNESS, new Place(className, file, 0))),
                broken);
    }

    /** The same, or else a run against an invariant. */
    void show(Map<String, Trace> broken) {
        showIfAlgorithmIsWrong(broken);
        show(stated(true), postponed);
        show(stated(true), broken);
    }

    private Stream<Claim> stated(boolean isAuxiliary) {
        return problem.system().claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) == isAuxiliary)
                .map(this::claim);
    }

    private Claim claim(GuidedClaim stated) {
        return new Claim(stated.name(), ClaimKind.of(stated), Place.of(className, stated.where()));
    }

    private void show(Stream<Claim> candidates, Map<String, Trace> broken) {
        if (isShown || broken.isEmpty() || services.scheduler().isCancelled()) {
            return;
        }
        candidates
                .flatMap(
                        claim -> Optional.ofNullable(broken.get(claim.name())).map(run -> refuted(claim, run)).stream())
                .findFirst()
                .ifPresent(refuted -> {
                    isShown = true;
                    services.progress().firstRefutation(refuted);
                });
    }

    private ClaimReport refuted(Claim claim, Trace run) {
        return new ClaimReport(claim.name(), claim.kind().id(), claim.where(), problem.refutedBy(run), "", List.of());
    }
}
