package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.Optional;

/**
 * What became of an obligation. A proof is no verdict yet: the cross-checks follow.
 *
 * @param shown the alternative that was proved, in the symbols of its own round
 * @param outcome the last answer of the solver; empty if it was not asked, or the proof is from the store
 * @param isPassedOver whether no proof was tried, since a run breaks its claim or one that it rests on
 * @param smallGroups what the bounded check says of it
 * @param composed its form with the earlier rounds of its phase, if the outcome and the bounded check are of that form
 */
public record ObligationDecision(
        ObligationReport report,
        Optional<Sequent> shown,
        Optional<Outcome> outcome,
        boolean isPassedOver,
        InSmallGroups smallGroups,
        Optional<ComposedObligation> composed) {
    /** What became of an obligation in its own round. */
    public ObligationDecision(
            ObligationReport report,
            Optional<Sequent> shown,
            Optional<Outcome> outcome,
            boolean isPassedOver,
            InSmallGroups smallGroups) {
        this(report, shown, outcome, isPassedOver, smallGroups, Optional.empty());
    }

    /** The outcome of the bounded check, which searches small groups for a counterexample to an obligation. */
    public enum InSmallGroups {
        /** No small group has a counterexample. */
        HOLDS,
        /** No counterexample was found, but the search gave up in some group, or skipped large integers. */
        HOLDS_WHERE_SEARCHED,
        /** A small group has a counterexample. */
        REFUTED,
        /** The search is still to come. */
        PENDING,
        /** There is no one formula to search: the obligation has several alternatives, or none, or a part proves it. */
        NOT_APPLICABLE
    }

    /** Whether the obligation has a proof, from premises that are known to be satisfiable. */
    public boolean isProved() {
        return report.verdict().isGood();
    }

    /** Whether the attempts at its own round have found neither a proof nor a counterexample. */
    public boolean resists() {
        return composed.isEmpty() && outcome.orElse(null) instanceof Outcome.Unknown;
    }

    /** The verdict on a proved obligation of the system, which names the constraints. */
    public static Verdict.Proved proved(RoundSystem system) {
        return new Verdict.Proved(
                system.constraints().stream().map(GuidedClaim::name).toList());
    }
}
