package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The proofs and the runs that {@link ProofStages} has found so far. Each stage reads it and may improve it.
 *
 * @param <P> the processes
 */
final class ProofAttempt<P extends RoundProcess<?, ?>> {
    private final SystemProofs<P> firstProofs;
    private final FirstExploration<P> exploration;
    private final SavedLemmas<P> lemmaFile;
    private SystemProofs<P> proofs;
    private Optional<OpenClaimAdvice> earlyAdvice = Optional.empty();
    private List<String> notes = List.of();
    private boolean isSettled;

    ProofAttempt(SystemProofs<P> firstProofs, FirstExploration<P> exploration, SavedLemmas<P> lemmaFile) {
        this.firstProofs = firstProofs;
        this.exploration = exploration;
        this.lemmaFile = lemmaFile;
        this.proofs = firstProofs;
    }

    /** The proofs before inference. */
    SystemProofs<P> firstProofs() {
        return firstProofs;
    }

    /** The proofs that the report is to have. */
    SystemProofs<P> proofs() {
        return proofs;
    }

    void use(SystemProofs<P> better) {
        if (!better.equals(proofs)) {
            earlyAdvice = Optional.empty();
        }
        proofs = better;
    }

    /** Replaces the decisions. The advice stays if the same obligations are open. */
    void use(ObligationDecisions decisions) {
        SystemProofs<P> revised = new SystemProofs<>(proofs.context(), decisions, proofs.openGoal(), proofs.notes());
        if (!revised.unproved().equals(proofs.unproved())) {
            earlyAdvice = Optional.empty();
        }
        proofs = revised;
    }

    FirstExploration<P> exploration() {
        return exploration;
    }

    /** The searches for runs, with what they have found. Waits for the first exploration. */
    RunSearches<P> runs() {
        return exploration.await();
    }

    SavedLemmas<P> lemmaFile() {
        return lemmaFile;
    }

    /** Whether proofs cover all claims, so that later stages have nothing to add. The cross-checks still follow. */
    boolean isSettled() {
        return isSettled;
    }

    void settle() {
        isSettled = true;
    }

    /** What was searched in vain, or why it need not be. */
    List<String> notes() {
        return Stream.concat(notes.stream(), proofs.notes().stream()).toList();
    }

    void note(List<String> more) {
        notes = Stream.concat(notes.stream(), more.stream()).toList();
    }

    /** Keeps advice that was given before the costly searches, so that it is not worked out twice. */
    void keep(OpenClaimAdvice advice) {
        earlyAdvice = Optional.of(advice);
    }

    /** Those of the claims that are open and wanted, each with a diagnosis and a next step. */
    List<ClaimReport> advised(List<ClaimReport> claims, Predicate<ClaimReport> isWanted) {
        OpenClaimAdvice advice = earlyAdvice.filter(it -> it.fits(claims)).orElseGet(() -> newAdvice(claims));
        return claims.stream()
                .filter(isWanted)
                .filter(claim -> OpenClaimAdvice.isOpen(claim.verdict()))
                .map(advice::advised)
                .toList();
    }

    private OpenClaimAdvice newAdvice(List<ClaimReport> claims) {
        OpenClaimAdvice advice = new OpenClaimAdvice(claims, proofs.context(), proofs.decisions());
        proofs.openGoal()
                .ifPresent(goal -> claims.forEach(claim ->
                        OpenGoalExample.of(proofs.context(), goal, claim).ifPresent(advice::adopt)));
        return advice;
    }
}
