package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.pipeline.crosscheck.CheckResult;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.RequiredCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The one place that lets {@code PROVED} into a report. A claim is reported as proved only if all of this holds:
 *
 * <ol>
 *   <li>The reader has translated the code and the claims without a refusal. Otherwise there is no provisional verdict.
 *   <li>Its provisional verdict, from {@link VerdictDerivation}, is {@code PROVED}. That takes:
 *       <ul>
 *         <li>a proof of its own obligations, from premises that are known to be satisfiable;
 *         <li>a proof of all that it rests on: the invariants, definedness, and that the assumptions can be met. Only
 *             an assumption that is shown without invariants rests on nothing;
 *         <li>no run that breaks the claim, or an invariant that it rests on;
 *         <li>for a termination claim with a start, a run that reaches that start;
 *         <li>a proof of the claims that connect it with results: see {@link ResultPremises};
 *         <li>where results are told, a proof that it holds of those too: see {@link ResultVerdicts}.
 *       </ul>
 *       That on {@code decidesByMajority} comes from {@link MajorityVerdict}, and those on crashes from
 *       {@link CrashVerdicts}.
 *   <li>Every row of {@link RequiredCheck} has a result, and none contradicts the proofs. A partial result suffices.
 *   <li>No engine has refused to run the protocol for a check. That ends the verification before the gate. A
 *       limit of the explorer or the sampler is no refusal, and only makes the result partial.
 *   <li>The verification was not cancelled.
 * </ol>
 *
 * <p>A proof or the result of a check may come from the store, if an earlier verification had the same inputs; so the
 * store is trusted. In a sequence, the report on a part may stand for obligations. That report has passed this gate
 * too, and a second solver is asked about its proofs with those of the sequence. A part gives no results, so the two
 * conditions on results apply to the sequence alone.
 *
 * <p>A report takes the verdicts on claims only as {@link FinalVerdicts}, which only this class makes.
 * The gate is for these verdicts alone:
 *
 * <ul>
 *   <li>The verdict on an obligation says what the solver found. It is told as progress before the checks end. In a
 *       report whose proofs are withheld, it is withheld too.
 *   <li>{@code earshot verify} may print the summary of an earlier report again, if no input has changed.
 *   <li>{@code earshot explain --late} has proofs of its own. It makes no report, but asks this gate before it calls a
 *       round proved: see {@code Verifier.admitsProofOfAll}.
 * </ul>
 */
public final class ProofGate {
    /** The verdicts of a report. */
    public static final class FinalVerdicts {
        private final List<ClaimReport> claims;
        private final CheckResults checks;
        private final boolean areProofsWithheld;

        private FinalVerdicts(List<ClaimReport> claims, CheckResults checks, boolean areProofsWithheld) {
            this.claims = List.copyOf(claims);
            this.checks = checks;
            this.areProofsWithheld = areProofsWithheld;
        }

        public List<ClaimReport> claims() {
            return claims;
        }

        /** The results of the cross-checks that they have passed. */
        public CheckResults checks() {
            return checks;
        }

        /** These verdicts with advice. That can only replace one open verdict by another. */
        public FinalVerdicts with(List<ClaimReport> advised) {
            List<ClaimReport> all = new ArrayList<>(claims);
            for (ClaimReport advice : advised) {
                all.replaceAll(it -> isAdviceOn(advice, it)
                        ? new ClaimReport(
                                it.name(),
                                it.kind(),
                                it.where(),
                                advice.verdict(),
                                it.scope(),
                                advice.obligations(),
                                advice.diagnosis())
                        : it);
            }
            return new FinalVerdicts(all, checks, areProofsWithheld);
        }

        private boolean isAdviceOn(ClaimReport advice, ClaimReport claim) {
            return !areProofsWithheld
                    && advice.name().equals(claim.name())
                    && advice.kind().equals(claim.kind())
                    && isOpen(advice.verdict())
                    && isOpen(claim.verdict());
        }

        /** Whether the gate was shut, so that no claim and no obligation is called proved, not even given others. */
        public boolean areProofsWithheld() {
            return areProofsWithheld;
        }
    }

    private ProofGate() {}

    /**
     * Makes provisional verdicts final.
     *
     * @throws AssertionError with the evidence, if a check has found a fault that a report cannot show; or if a check has
     *     no result
     */
    public static FinalVerdicts admit(List<ClaimReport> provisional, CheckResults checks) {
        Optional<CheckResult.Contradicted> contradiction = checks.contradiction();
        Optional<AssertionError> evidence = contradiction.flatMap(CheckResult.Contradicted::error);
        if (evidence.isPresent()) {
            throw evidence.get();
        }
        if (checks.wasCancelled()) {
            return withheld(provisional, checks, "cancelled, perhaps before the cross-checks ended");
        }
        if (contradiction.isPresent()) {
            return withheld(provisional, checks, contradiction.get().reason() + ", so none is relied on");
        }
        if (!checks.missing().isEmpty()) {
            throw new AssertionError("these cross-checks have no result: " + checks.missing());
        }
        return new FinalVerdicts(provisional, checks, false);
    }

    private static FinalVerdicts withheld(List<ClaimReport> claims, CheckResults checks, String why) {
        Verdict unknown = new Verdict.Unknown(why, Optional.empty(), "");
        return new FinalVerdicts(
                claims.stream().map(claim -> withheld(claim, unknown)).toList(), checks, true);
    }

    private static ClaimReport withheld(ClaimReport claim, Verdict unknown) {
        List<ObligationReport> obligations = claim.obligations().stream()
                .map(it -> saysProved(it.verdict())
                        ? new ObligationReport(it.name(), it.where(), unknown, it.effort(), it.time(), it.cached())
                        : it)
                .toList();
        Verdict verdict = saysProved(claim.verdict()) ? unknown : claim.verdict();
        return new ClaimReport(
                claim.name(), claim.kind(), claim.where(), verdict, claim.scope(), obligations, claim.diagnosis());
    }

    /** Whether the verdict leaves its claim open, so that advice may word it anew. */
    public static boolean isOpen(Verdict verdict) {
        return verdict instanceof Verdict.Unknown || verdict instanceof Verdict.NotInductive;
    }

    /** Whether the verdict calls its claim proved, if only given others. */
    public static boolean saysProved(Verdict verdict) {
        return verdict instanceof Verdict.Proved || (verdict instanceof Verdict.Given given && !given.broken());
    }
}
