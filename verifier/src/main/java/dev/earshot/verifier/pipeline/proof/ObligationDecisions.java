package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What became of each obligation of a system, in the order in which reports list them.
 *
 * @param areProofsTried false if only counterexamples were searched, so that an unknown obligation has not failed
 */
public record ObligationDecisions(Map<ProofObligation, ObligationDecision> byObligation, boolean areProofsTried) {
    /** Copies the map, and keeps its order. */
    public ObligationDecisions {
        byObligation = Collections.unmodifiableMap(new LinkedHashMap<>(byObligation));
    }

    /** Whether every obligation is proved. */
    public boolean areProved() {
        return areProved(any -> true);
    }

    /** Whether every selected obligation is proved. */
    public boolean areProved(Predicate<ProofObligation> selected) {
        return byObligation.entrySet().stream()
                .allMatch(
                        each -> !selected.test(each.getKey()) || each.getValue().isProved());
    }

    /** The obligations whose proof failed or that have a counterexample; they suggest that a run breaks a claim. */
    public Map<ProofObligation, ObligationReport> failed() {
        Map<ProofObligation, ObligationReport> failed = new LinkedHashMap<>();
        byObligation.forEach((obligation, decision) -> failed.put(obligation, decision.report()));
        failed.values()
                .removeIf(each ->
                        each.verdict().isGood() || (!areProofsTried && each.verdict() instanceof Verdict.Unknown));
        return failed;
    }

    /** What the solver last answered, for the obligations that are not proved. */
    public Map<ProofObligation, Outcome> openOutcomes() {
        Map<ProofObligation, Outcome> outcomes = new LinkedHashMap<>();
        byObligation.forEach((obligation, decision) -> decision.outcome()
                .filter(any -> !decision.isProved())
                .ifPresent(outcome -> outcomes.put(obligation, outcome)));
        return outcomes;
    }

    /** The composed forms of the obligations that their own rounds did not settle. */
    public Map<ProofObligation, ComposedObligation> composed() {
        Map<ProofObligation, ComposedObligation> forms = new LinkedHashMap<>();
        byObligation.forEach((obligation, decision) -> decision.composed().ifPresent(it -> forms.put(obligation, it)));
        return forms;
    }

    /** The certificate of each proof. None may be from the store, which keeps no certificates. */
    public Map<ProofObligation, Certificate> certificates() {
        Map<ProofObligation, Certificate> proved = new LinkedHashMap<>();
        byObligation.forEach((obligation, decision) -> {
            if (decision.isProved()) {
                proved.put(obligation, ((Outcome.Proved) decision.outcome().orElseThrow()).certificate());
            }
        });
        return proved;
    }
}
