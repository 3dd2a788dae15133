package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Requires that every proved obligation has been through the bounded check. That search runs with the proofs, where its
 * counterexample overrules a proof, since it also settles most false obligations. If the code follows that
 * counterexample, the prover is at fault, and so none of its proofs stands.
 */
final class BoundedCrossCheck implements CrossCheck {
    private final VerificationServices services;

    BoundedCrossCheck(ReadProtocol<?> subject) {
        this.services = subject.services();
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        List<String> overruled = services.scheduler().overruled().byExecution();
        if (!overruled.isEmpty()) {
            return new CheckResult.Contradicted(new AssertionError("a proof of \"" + overruled.get(0)
                    + "\" was found, but the running code contradicts it, so no proof is relied on;"
                    + " this is an error in Earshot; please report it with the algorithm"));
        }
        Map<ProofObligation, ObligationDecision> decided = proofs.decisions().byObligation();
        int incomplete = 0;
        for (ObligationDecision decision : decided.values()) {
            if (decision.isProved()) {
                switch (decision.smallGroups()) {
                    case HOLDS, NOT_APPLICABLE -> {}
                    case HOLDS_WHERE_SEARCHED -> incomplete++;
                    case REFUTED -> throw fault(decision, "a small group has a counterexample to it");
                    case PENDING -> throw fault(decision, "its small groups were not searched");
                }
            }
        }
        List<String> gaps = new ArrayList<>();
        long narrowed = narrowed(proofs.problem(), decided.keySet());
        if (narrowed > 0) {
            gaps.add("the bounded check tried at most four integers for " + narrowed + " of " + decided.size()
                    + " obligations, which have too many combinations of keys");
        }
        if (incomplete > 0) {
            gaps.add("the bounded check gave up, or skipped large integers, for " + incomplete + " of " + decided.size()
                    + " obligations, whose proofs stand without it");
        }
        return CheckResult.of(gaps);
    }

    /** How many obligations would have cost too much with the usual range of integers. */
    private static long narrowed(ProofProblem<?> problem, Set<ProofObligation> obligations) {
        boolean hasKeys = problem.system().functions().stream()
                .anyMatch(it -> it.parameters().size() > 1 && it.parameters().contains(Sort.INT));
        return obligations.stream()
                .filter(it -> hasKeys && it.alternatives().stream().limit(1).anyMatch(problem.prover()::narrows))
                .count();
    }

    private static AssertionError fault(ObligationDecision decision, String why) {
        return new AssertionError('"' + decision.report().name() + "\" counts as proved, but " + why
                + "; this is an error in Earshot; please report it with the algorithm");
    }
}
