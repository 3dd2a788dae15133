package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearch;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The order in which a verification looks for proofs and for runs against the claims. {@link #run} has that order.
 * The steps have rising cost, and each shows its answer as soon as it has one.
 *
 * <p>Each step tests for itself whether it applies, and none gives a verdict. So a change of the order can cost time or
 * lose a proof, but it cannot let a claim past a check. No attempt exists without its {@link FirstExploration}.
 *
 * @param <P> the processes
 */
public final class ProofStages<P extends RoundProcess<?, ?>> {
    /**
     * What the steps end with.
     *
     * @param stages those of the last model, which has no refuted claim to leave out
     */
    public record Result<P extends RoundProcess<?, ?>>(
            ProofModel<P> model, ProofStages<P> stages, ProofAttempt<P> attempt) {}

    private final ProofModel<P> model;
    private final VerificationServices services;
    private final CrossCheckRunner checks;
    private final EarlyAdviser<P> adviser;
    private final SavedLemmas<P> lemmaFile;

    /** The stated claims alone. */
    private final ProofProblem<P> stated;

    /** The stated claims, with the lemmas that the store has if those have proved exactly this input before. */
    private final ProofProblem<P> problem;

    private final ProblemProgress progress;
    private final FirstRefutation refutation;
    private final FirstOpenStep openStep;
    private final ObligationProver prover;

    /** The refuted claims without which the rest was tried. */
    private final Set<String> triedWithout = new HashSet<>();

    /** Generates the obligations, and reads the lemma file. */
    private ProofStages(
            ProofModel<P> model, CrossCheckRunner checks, EarlyAdviser<P> adviser, Optional<FirstRefutation> earlier) {
        this.services = model.subject().services();
        boolean infers = services.inference() == InferenceMode.PROVE;
        this.stated = model.withObligations();
        this.model = model;
        this.checks = checks;
        this.adviser = adviser;
        this.lemmaFile = new SavedLemmas<>(
                stated,
                services,
                model.composition().system(),
                services.setup().lemmas().filter(any -> infers));
        this.problem = infers
                ? lemmaFile.entry().find().map(it -> stated.with(it, services)).orElse(stated)
                : stated;
        this.progress = new ProblemProgress(problem, services);
        this.refutation = earlier.isPresent() ? earlier.get() : new FirstRefutation(problem, services);
        this.openStep = new FirstOpenStep(problem, services);
        this.prover = progress.prover();
    }

    /**
     * Searches proofs of the model's claims, and runs against them.
     *
     * @param asked the claims that are decided if the others are taken as given
     */
    public static <P extends RoundProcess<?, ?>> Result<P> search(
            ProofModel<P> model, Set<String> asked, CrossCheckRunner checks, EarlyAdviser<P> adviser) {
        ProofStages<P> stages = new ProofStages<>(model, checks, adviser, Optional.empty());
        return stages.services.runs(OptionalStep.OTHER_CLAIMS) ? stages.run() : stages.runAlone(asked);
    }

    /** Takes the steps until one settles all claims. If one refutes only invariants or terminations, they begin again without those. */
    private Result<P> run() {
        // 1. A glance for a run: most mistakes show among three processes.
        FirstExploration<P> exploration = FirstExploration.ofSmallestGroups(problem, services, progress, refutation);
        endAtClaimError(exploration::claimError);

        // 2. Short proofs. A specification with all its invariants ends here.
        Optional<ProofAttempt<P>> proved = during(Attempt.Stage.LEMMAS, () -> proveFromSavedLemmas(exploration))
                .or(() -> proveShortly(exploration));
        if (proved.isPresent()) {
            refutation.show(Map.of());
            return new Result<>(model, this, proved.get());
        }
        Optional<Result<P>> rest = runWithoutRefuted(exploration.broken());
        if (rest.isPresent()) {
            return rest.get();
        }

        // 3. A small counterexample to induction.
        if (showsOpenGoals(exploration)) {
            openStep.showOfStatedInvariants(prover, mayInfer());
        }

        // 4. The cheap searches for runs, and further proofs of what no run breaks.
        boolean expectsInference = searchCheapRuns(exploration);
        RunSearches<P> runs = exploration.await();
        endAtClaimError(runs::claimError);
        rest = runWithoutRefuted(runs.broken());
        if (rest.isPresent()) {
            return rest.get();
        }
        ProofAttempt<P> attempt = decide(exploration, expectsInference);

        // 5. Inference, and the long proofs that have waited for it.
        inferInvariants(attempt);
        refutation.show(runs.broken());
        if (expectsInference && hasNoNewLemmas(attempt) && model.leftOut().isEmpty()) {
            attempt.use(prover.withLongAttempts(
                    attempt.proofs().decisions(), runs.broken().keySet()));
        }

        // 6. The long searches for runs. Advice comes first, since it can make them needless.
        adviseEarly(attempt);
        searchLongRuns(attempt);
        if (!attempt.isSettled()) {
            endAtClaimError(runs::claimError);
        }
        rest = runWithoutRefuted(runs.broken());
        if (rest.isPresent()) {
            return rest.get();
        }

        // 7. The bounded check, the first of the cross-checks. Proofs with new lemmas have had it.
        if (hasNoNewLemmas(attempt)) {
            attempt.use(prover.checked(attempt.proofs().decisions()));
        }
        return new Result<>(model, this, attempt);
    }

    /** Decides the obligations of these claims alone. All others stay open, so a proof counts only given those. */
    private Result<P> runAlone(Set<String> claims) {
        FirstExploration<P> exploration = FirstExploration.ofSmallestGroups(problem, services, progress, refutation);
        endAtClaimError(exploration::claimError);
        refutation.show(exploration.broken());
        ObligationProver own = progress.proverOf(claims);
        if (!exploration.hasRefuted()) {
            openStep.nameFirstResisting(own, false);
        }
        if (!exploration.hasRefuted() && !own.hasShortProofs()) {
            openStep.showOfStatedInvariants(own, false);
            exploration.await().searchThrough(RunSearch.BESIDE_COORDINATOR);
            refutation.show(exploration.await().broken());
        }
        ObligationDecisions provisional =
                own.decideProvisionally(exploration.await().broken().keySet(), false);
        progress.tellAll(provisional);
        SystemProofs<P> proofs = new SystemProofs<>(problem, problem.withOthersOpen(own.checked(provisional)));
        return new Result<>(model, this, new ProofAttempt<>(proofs, exploration, lemmaFile));
    }

    /** A false invariant that was left out is a refutation, which the error would lose. */
    private void endAtClaimError(Supplier<Optional<ProtocolException>> error) {
        if (services.progress().endsAtClaimError() && !model.lacksInvariants()) {
            error.get().ifPresent(it -> {
                throw it;
            });
        }
    }

    /** Beside a refutation, or without an invariant that a run breaks, an open goal tells the author nothing. */
    private boolean showsOpenGoals(FirstExploration<P> exploration) {
        return !exploration.hasRefuted() && !model.lacksInvariants() && services.runs(OptionalStep.EARLY_OPEN_GOAL);
    }

    private boolean hasNoNewLemmas(ProofAttempt<P> attempt) {
        return attempt.proofs().problem().equals(problem);
    }

    /**
     * Begins again without the invariants and terminations that these runs break, if they break nothing else. Where no
     * inference replaces such invariants, the rest must have short proofs: a counterexample to induction would only show what was left out.
     */
    private Optional<Result<P>> runWithoutRefuted(Map<String, Trace> broken) {
        prover.noteOverruled(broken.keySet());
        List<ClaimReport> refuted = leftOut(broken);
        if (refuted.isEmpty() || !triedWithout.addAll(broken.keySet())) {
            return Optional.empty();
        }
        refutation.showIfOfGoal(broken);
        refutation.postpone(broken);
        return Optional.of(new ProofStages<>(model.without(refuted), checks, adviser, Optional.of(refutation)))
                .filter(rest -> services.infers() || !rest.model.lacksInvariants() || rest.prover.hasShortProofs())
                .map(ProofStages::run);
    }

    private List<ClaimReport> leftOut(Map<String, Trace> broken) {
        return services.runs(OptionalStep.RETRY_WITHOUT_REFUTED)
                        && !services.scheduler().isCancelled()
                ? LeftOutClaims.among(broken, problem)
                : List.of();
    }

    /**
     * Once all is proved of lock-step runs, searches the invariants that show claims of told results too.
     *
     * @param goals those claims, as they read if results are told
     * @return whether the attempt has other proofs now
     */
    public boolean inferForToldResults(ProofAttempt<P> attempt, List<GuidedClaim> goals) {
        SystemProofs<P> known = attempt.proofs();
        if (goals.isEmpty()
                || !known.isAllProved()
                || !services.infers()
                || services.scheduler().isCancelled()) {
            return false;
        }
        InvariantStrengthening<P> strengthening =
                new InvariantStrengthening<>(stated, services, known.decisions(), any -> false, (goal, lemmas) -> {});
        Optional<SystemProofs<P>> stronger =
                during(Attempt.Stage.LEMMAS, () -> strengthening.searchedFor(known, goals));
        stronger.ifPresent(attempt::use);
        return stronger.isPresent();
    }

    /** Stores lemmas that have proved everything for the next verification. */
    public void keepLemmas(ProofAttempt<P> attempt) {
        if (attempt.runs().broken().isEmpty()) {
            lemmaFile.entry().keep(attempt.proofs().problem().lemmas());
        }
    }

    private <R> R during(Attempt.Stage stage, Supplier<R> work) {
        return services.scheduler().attempts().during(stage, work);
    }

    /** Tries the lemmas of the lemma file. An edit that keeps them true ends here. */
    private Optional<ProofAttempt<P>> proveFromSavedLemmas(FirstExploration<P> exploration) {
        if (!mayInfer() || exploration.hasRefuted()) {
            return Optional.empty();
        }
        return lemmaFile.provingAll(checks::startOnReading).map(proofs -> {
            exploration.continueAsCrossCheck();
            ProofAttempt<P> attempt = new ProofAttempt<>(proofs, exploration, lemmaFile);
            settleByLemmas(attempt);
            return attempt;
        });
    }

    /** The attempts are made beside a refutation too, since a proof of everything would then expose a fault. */
    private Optional<ProofAttempt<P>> proveShortly(FirstExploration<P> exploration) {
        if (showsOpenGoals(exploration)) {
            openStep.nameFirstResisting(prover, mayInfer());
        }
        if (!services.runs(OptionalStep.PROOFS) || !prover.hasShortProofs()) {
            return Optional.empty();
        }
        refutation.show(Map.of());
        return prover.attempt(() -> checks.startOnObligations(problem), progress::tellAll)
                .filter(ObligationDecisions::areProved)
                .map(decisions -> {
                    exploration.continueAsCrossCheck();
                    return new ProofAttempt<>(new SystemProofs<>(problem, decisions), exploration, lemmaFile);
                });
    }

    /**
     * Looks for runs against the claims that have no short proof.
     *
     * @return whether inference is to follow
     */
    private boolean searchCheapRuns(FirstExploration<P> exploration) {
        checks.startOnObligations(problem);
        RunSearches<P> runs = exploration.await();
        if (runs.broken().isEmpty()) {
            runs.afterCounterexamples(prover.refuted(obligation -> isTermination(obligation.claim())));
        }
        // a run makes most counterexamples to induction needless, and costs less than finding them all
        runs.searchThrough(RunSearch.BESIDE_COORDINATOR);
        refutation.show(runs.broken());
        if (breakOnlyTerminations(runs.broken())) {
            return false;
        }
        runs.afterCounterexamples(prover.refuted(runs.broken().keySet()));
        runs.searchThrough(RunSearch.BRIEF_OUTAGES);
        refutation.show(runs.broken());
        if (breakOnlyTerminations(runs.broken())) {
            return false;
        }
        if (mayInfer()
                && runs.broken().isEmpty()
                && prover.firstRefuted(ProofObligation::restsOnInvariants).isPresent()) {
            return true;
        }
        // long proofs follow at once, and one that fails costs more than these searches
        runs.searchThrough(RunSearch.DEEP_EXPLORATION);
        refutation.show(runs.broken());
        return false;
    }

    /** Whether the steps begin again without the broken claims, so that no further search is needed now. */
    private boolean breakOnlyTerminations(Map<String, Trace> broken) {
        return broken.keySet().stream().allMatch(this::isTermination)
                && !leftOut(broken).isEmpty();
    }

    /** Decides every obligation. The bounded check waits unless all are proved, since inference may replace the proofs. */
    private ProofAttempt<P> decide(FirstExploration<P> exploration, boolean expectsInference) {
        RunSearches<P> runs = exploration.await();
        boolean isBesideRefuted = !model.leftOut().isEmpty();
        ObligationDecisions provisional =
                prover.decideProvisionally(runs.broken().keySet(), expectsInference || isBesideRefuted);
        progress.tellAll(provisional);
        ObligationDecisions decisions = provisional.areProved() ? prover.checked(provisional) : provisional;
        ProofAttempt<P> attempt = new ProofAttempt<>(new SystemProofs<>(problem, decisions), exploration, lemmaFile);
        if (decisions.areProved()) {
            exploration.storeIfComplete();
            attempt.settle();
        }
        runs.afterProofs(decisions.failed());
        return attempt;
    }

    private boolean isTermination(String claim) {
        return problem.system().terminations().stream()
                .anyMatch(chain -> chain.name().equals(claim));
    }

    /** Searches the invariants that the specification lacks, and decides all obligations again with them. */
    private void inferInvariants(ProofAttempt<P> attempt) {
        if (!attempt.runs().isUndecided() || !isForInference(attempt)) {
            return;
        }
        InvariantStrengthening<P> strengthening = new InvariantStrengthening<>(
                problem,
                services,
                attempt.firstProofs().decisions(),
                suspicion ->
                        services.runs(OptionalStep.LONG_RUNS) && attempt.runs().refutesAfter(suspicion),
                openStep::showOfInference);
        attempt.use(during(Attempt.Stage.LEMMAS, () -> strengthening.searched(lemmaFile)));
        attempt.runs().afterInference();
        if (attempt.proofs().isAllProved()) {
            attempt.exploration().storeIfComplete();
            settleByLemmas(attempt);
        }
    }

    /** Where no invariants are inferred, advises the author before the costly searches, which that can make needless. */
    private void adviseEarly(ProofAttempt<P> attempt) {
        if (!services.runs(OptionalStep.EARLY_ADVICE)
                || !attempt.runs().isUndecided()
                || isForInference(attempt)
                || services.scheduler().isCancelled()) {
            return;
        }
        if (adviser.advise(attempt)) {
            attempt.note(List.of("the claims are true: adding the inferred invariants proves them"));
            attempt.settle();
        }
    }

    /** The costly searches for runs against the open claims. A refutation is reported without inferred lemmas. */
    private void searchLongRuns(ProofAttempt<P> attempt) {
        RunSearches<P> runs = attempt.runs();
        if (!services.runs(OptionalStep.LONG_RUNS)
                || attempt.isSettled()
                || (services.infers() && !leftOut(runs.broken()).isEmpty())) {
            return;
        }
        if (runs.isUndecided() && !services.scheduler().isCancelled()) {
            services.progress().searchingLongRuns();
        }
        runs.complete();
        refutation.show(runs.broken());
        attempt.note(runs.notes());
        if (!runs.broken().isEmpty()) {
            attempt.use(
                    hasNoNewLemmas(attempt)
                            ? new SystemProofs<>(problem, attempt.proofs().decisions())
                            : attempt.firstProofs());
        }
    }

    /** Ends an attempt in which lemmas have proved everything. */
    private void settleByLemmas(ProofAttempt<P> attempt) {
        keepLemmas(attempt);
        attempt.settle();
    }

    private boolean mayInfer() {
        return services.infers() && problem.lemmas().isEmpty();
    }

    private boolean isForInference(ProofAttempt<P> attempt) {
        return mayInfer()
                && InvariantStrengthening.mayHelp(attempt.firstProofs().decisions());
    }
}
