package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.names;
import static dev.earshot.verifier.pipeline.verdicts.ClaimNames.quoted;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.verdicts.ResultFinding;
import dev.earshot.verifier.pipeline.verdicts.ResultPremises;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The notes beside the verdicts on results: what a proof of told results rests on or leaves out, and why results are
 * not told.
 */
@NullMarked
final class ResultNotes {
    private final ProofProblem<?> problem;
    private final Optional<OutputReading> output;
    private final Telling<?> telling;

    /** @param output empty if it cannot be read */
    ResultNotes(ProofProblem<?> problem, Optional<OutputReading> output) {
        this.problem = problem;
        this.output = output;
        this.telling = problem.protocol().telling();
    }

    ReportNotes of(ResultFinding finding) {
        if (finding instanceof ResultFinding.Told told) {
            return ofToldResults(told.required(), told.restated());
        }
        return finding instanceof ResultFinding.Harmful harmful
                ? ReportNotes.of(List.of(harmNote(harmful.unproved())))
                : ofComputedResults((ResultFinding.NotTold) finding);
    }

    private ReportNotes ofToldResults(List<? extends Claim<?>> required, List<String> restated) {
        return ReportNotes.of(note(telling.excepted(), "is claimed", "are claimed").stream()
                        .map(it -> it + " only of results that processes compute themselves, and not of"
                                + " forwarded decisions")
                        .toList())
                .and(singleResultNote(required, restated))
                .andSelfChecks(inferredNote())
                .andSelfChecks(note(restated, "is proved", "are proved").stream()
                        .map(it -> it + " of forwarded decisions too, where all processes are in the same round")
                        .toList());
    }

    private ReportNotes ofComputedResults(ResultFinding.NotTold finding) {
        Optional<String> note = problem.protocol().spec().agreesOnOutput()
                ? liarsNote().or(() -> ownOutputNote(finding.proved()))
                : consensusNote(finding.proved(), finding.onOutputs());
        return ReportNotes.of(note.stream().toList());
    }

    private String harmNote(List<String> unproved) {
        Telling.Harm harm = telling.harm().orElseThrow();
        return "no decision is forwarded to a process that lags, since that would break \"" + harm.claim() + "\": "
                + harm.example() + ". Add spec.forbidTelling() to confirm that. If only computed results are meant, add"
                + " spec.allowTelling(" + quoted(unproved.isEmpty() ? List.of(harm.claim()) : unproved)
                + ") after the claims";
    }

    /** The proofs have one teller. The claims of a test may lack the two by which that one stands for all. */
    private List<String> singleResultNote(List<? extends Claim<?>> claims, List<String> restated) {
        if (problem.protocol().spec().agreesOnOutput()) {
            return List.of();
        }
        List<String> resting =
                names(claims, claim -> restated.contains(claim.name()) && !ToldResults.isUnaffected(claim));
        return note(resting, "is proved", "are proved").stream()
                .map(it -> it + " of forwarded decisions only given \"agreement\", \"irrevocability\", which this"
                        + " report does not prove")
                .toList();
    }

    /** An inferred invariant only serves the proof. Once it is pasted it is a claim, and may switch telling off. */
    private List<String> inferredNote() {
        Set<Function> ofOutput = output.map(OutputReading::functions).orElse(Set.of());
        List<String> inferred = problem.lemmas().claims().stream()
                .filter(lemma -> lemma.at().stream()
                        .anyMatch(at -> !Collections.disjoint(Rewriting.functions(at.formula()), ofOutput)))
                .map(GuidedClaim::name)
                .toList();
        return inferred.isEmpty()
                ? List.of()
                : List.of("the inferred invariants are proved only of results that processes compute themselves; to"
                        + " keep that meaning if you paste them, add spec.allowTelling(" + quoted(inferred)
                        + ") after them");
    }

    private Optional<String> liarsNote() {
        return telling.isStated() && !telling.isForbidden()
                ? Optional.of("no decision is forwarded in spite of allowTelling(), since a Byzantine process could"
                        + " forge one; each process computes its own result, and the statement can go")
                : Optional.empty();
    }

    private Optional<String> ownOutputNote(Set<String> proved) {
        boolean isConsensus =
                proved.containsAll(names(problem.protocol().spec().claims(), ConsensusClaims::justifiesTelling));
        return isConsensus
                        && telling.hasOwnOutput()
                        && !telling.isStated()
                        && !telling.isAmongLiars()
                        && !telling.mightHappen()
                ? Optional.of(
                        "no decision is forwarded to a process that lags, since that would bypass your output() with"
                                + " its conditions and fields; add spec.allowTelling() if any process may take the"
                                + " output of another, or spec.forbidTelling() to confirm that none may")
                : Optional.empty();
    }

    /** The note on agreement and irrevocability in other words than those of {@link Consensus}. */
    private Optional<String> consensusNote(Set<String> proved, Optional<ClaimsOnOutputs> onOutputs) {
        return onOutputs
                .filter(any -> !telling.isStated() && !telling.isAmongLiars())
                .filter(any -> proved.stream()
                        .anyMatch(name -> ResultPremises.comparesOutputs(problem.protocol(), onOutputs, name)))
                .filter(it -> it.implyIrrevocability(proved::contains) && it.implyAgreement(proved::contains))
                .map(any -> "the claims imply agreement and irrevocability, but do not use Consensus, so no decision"
                        + " is forwarded to a process that lags; add spec.allowTelling() to forward it, or"
                        + " spec.forbidTelling() to confirm that");
    }

    private static Optional<String> note(List<String> claims, String ofOne, String ofSeveral) {
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of(quoted(claims) + " " + (claims.size() == 1 ? ofOne : ofSeveral));
    }
}
