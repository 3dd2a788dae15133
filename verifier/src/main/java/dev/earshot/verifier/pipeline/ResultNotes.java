package dev.earshot.verifier.pipeline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The notes beside the verdicts on results: what a proof of told results rests on or leaves out, and why results are
 * not told.
 */
@NullMarked
final class ResultNotes {
    private final ObligationContext<?> context;
    private final Optional<OutputReading> output;
    private final Optional<ClaimsOnOutputs> onOutputs;
    private final Set<String> proved;
    private final Telling<?> telling;

    /** @param proved the names of the claims that are proved of the lock-step runs */
    ResultNotes(
            ObligationContext<?> context,
            Optional<OutputReading> output,
            Optional<ClaimsOnOutputs> onOutputs,
            Set<String> proved) {
        this.context = context;
        this.output = output;
        this.onOutputs = onOutputs;
        this.proved = proved;
        this.telling = context.protocol.telling();
    }

    /**
     * The notes where results are told.
     *
     * @param required the claims that must hold of told results
     * @param restated the names of those that do, and read a result
     */
    ReportNotes ofToldResults(List<? extends Claim<?>> required, List<String> restated) {
        return ReportNotes.of(note(telling.excepted(), "is claimed", "are claimed").stream()
                        .map(it -> it + " only of results that processes compute themselves, and not of told ones")
                        .toList())
                .and(singleResultNote(required, restated))
                .andSelfChecks(inferredNote())
                .andSelfChecks(note(restated, "is proved", "are proved").stream()
                        .map(it -> it + " of told results too, where all processes are in the same round")
                        .toList());
    }

    /** The notes where the specification rules telling out. */
    ReportNotes ofComputedResults() {
        Optional<String> note =
                context.protocol.spec().agreesOnOutput() ? liarsNote().or(this::ownOutputNote) : consensusNote();
        return ReportNotes.of(note.stream().toList());
    }

    String harmNote(List<String> unproved) {
        Telling.Harm harm = telling.harm().orElseThrow();
        return "a process that lags is not told the result, since that would break \"" + harm.claim() + "\": "
                + harm.example() + ". Add spec.forbidTelling() to confirm that. If only computed results are meant, add"
                + " spec.allowTelling(" + quoted(unproved.isEmpty() ? List.of(harm.claim()) : unproved)
                + ") after the claims";
    }

    /** The proofs have one teller. The claims of a test may lack the two by which that one stands for all. */
    private List<String> singleResultNote(List<? extends Claim<?>> claims, List<String> restated) {
        if (context.protocol.spec().agreesOnOutput()) {
            return List.of();
        }
        List<String> resting =
                names(claims, claim -> restated.contains(claim.name()) && !ToldResults.isUnaffected(claim));
        return note(resting, "is proved", "are proved").stream()
                .map(it -> it + " of told results only given \"agreement\", \"irrevocability\", which this report"
                        + " does not prove")
                .toList();
    }

    /** An inferred invariant only serves the proof. Once it is pasted it is a claim, and may switch telling off. */
    private List<String> inferredNote() {
        Set<Function> ofOutput = output.map(OutputReading::functions).orElse(Set.of());
        List<String> inferred = context.lemmas.claims().stream()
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

    /** The class may tell although the verified specification does not. */
    String forbidding() {
        return "state spec.forbidTelling()"
                + (telling.isOn()
                        ? ""
                        : " in the specification of " + context.protocol.name()
                                + " itself, since that decides what its engines do");
    }

    private Optional<String> liarsNote() {
        return telling.isStated() && !telling.isForbidden()
                ? Optional.of("no result is told in spite of allowTelling(), since the assumptions let the liars change"
                        + " between rounds; assume ValueFaults.onlyFirstLie(f) in all rounds if they stay the same")
                : Optional.empty();
    }

    private Optional<String> ownOutputNote() {
        boolean isConsensus =
                proved.containsAll(names(context.protocol.spec().claims(), ResultNotes::justifiesTelling));
        return isConsensus
                        && telling.hasOwnOutput()
                        && !telling.isStated()
                        && telling.areLiarsBounded()
                        && !telling.mightHappen()
                ? Optional.of(
                        "a process that lags is not told the result, since that would bypass your output() with its"
                                + " conditions and fields; add spec.allowTelling() if any process may take the output of another,"
                                + " or spec.forbidTelling() to confirm that none may")
                : Optional.empty();
    }

    /** The note on agreement and irrevocability in other words than those of {@link Consensus}. */
    private Optional<String> consensusNote() {
        return onOutputs
                .filter(any -> !telling.isStated() && telling.areLiarsBounded())
                .filter(any -> proved.stream()
                        .anyMatch(name -> ResultPremises.comparesOutputs(context.protocol, onOutputs, name)))
                .filter(it -> it.implyIrrevocability(proved::contains) && it.implyAgreement(proved::contains))
                .map(any -> "the claims imply agreement and irrevocability, but do not use Consensus, so a process"
                        + " that lags is not told the result; add spec.allowTelling() to tell it, or"
                        + " spec.forbidTelling() to confirm that");
    }

    private static Optional<String> note(List<String> claims, String ofOne, String ofSeveral) {
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of(quoted(claims) + " " + (claims.size() == 1 ? ofOne : ofSeveral));
    }

    static String quoted(List<String> claims) {
        return claims.stream().map(claim -> "\"" + claim + "\"").collect(Collectors.joining(", "));
    }

    /** All results are one output, so these two claims hold of told results if they hold of computed ones. */
    static boolean justifiesTelling(Claim<?> claim) {
        return isAgreement(claim) || isIrrevocability(claim);
    }

    static boolean isAgreement(Claim<?> claim) {
        return Consensus.agreement().getClass().isInstance(ToldResults.code(claim));
    }

    static boolean isIrrevocability(Claim<?> claim) {
        return Consensus.irrevocability().getClass().isInstance(ToldResults.code(claim));
    }

    static List<String> names(List<? extends Claim<?>> claims, Predicate<Claim<?>> wanted) {
        return claims.stream().filter(wanted).map(Claim::name).toList();
    }
}
