package dev.earshot.verifier.pipeline;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.runs.RunSearch;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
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
final class ProofStages<P extends RoundProcess<?, ?>> {
    /**
     * What the steps end with.
     *
     * @param stages those of the last model, which has no refuted claim to leave out
     */
    record Result<P extends RoundProcess<?, ?>>(ProofModel<P> model, ProofStages<P> stages, ProofAttempt<P> attempt) {}

    private final ProofModel<P> model;
    private final CrossCheckRunner checks;
    private final SavedLemmas<P> lemmaFile;

    /** The stated claims alone. */
    private final ObligationContext<P> stated;

    /** The stated claims, with the lemmas that the store has if those have proved exactly this input before. */
    private final ObligationContext<P> context;

    private final FirstRefutation refutation;
    private final FirstOpenStep openStep;
    private final ObligationProver prover;

    /** The refuted claims without which the rest was tried. */
    private final Set<String> triedWithout = new HashSet<>();

    private boolean seeksOnlyProof;

    /** Generates the obligations, and reads the lemma file. */
    ProofStages(ProofModel<P> model, CrossCheckRunner checks) {
        this(model, checks, Optional.empty());
    }

    private ProofStages(ProofModel<P> model, CrossCheckRunner checks, Optional<FirstRefutation> earlier) {
        VerificationSetup setup = model.subject().setup();
        boolean infers = setup.inference() == InferenceMode.PROVE;
        this.stated = model.withObligations();
        this.model = model;
        this.checks = checks;
        this.lemmaFile = new SavedLemmas<>(
                stated, model.composition().system(), setup.lemmas().filter(any -> infers));
        this.context = infers ? lemmaFile.entry().find().map(stated::with).orElse(stated) : stated;
        this.refutation = earlier.isPresent() ? earlier.get() : new FirstRefutation(context);
        this.openStep = new FirstOpenStep(context);
        this.prover = context.proofs(context.prover);
    }

    /** Takes the steps until one settles all claims. If one refutes only invariants or terminations, they begin again without those. */
    Result<P> run() {
        // 1. A glance for a run: most mistakes show among three processes.
        FirstExploration<P> exploration = FirstExploration.ofSmallestGroups(context, refutation);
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
        if (expectsInference && hasNoNewLemmas(attempt)) {
            attempt.use(prover.withLongAttempts(
                    attempt.proofs().decisions(), runs.broken().keySet()));
        }

        // 6. The long searches for runs. Advice comes first, since it can make them needless.
        if (!seeksOnlyProof) {
            adviseEarly(attempt);
            searchLongRuns(attempt);
        }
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

    /** Takes the steps without the costly searches for runs, where only a proof is of use. */
    Result<P> runForProof() {
        seeksOnlyProof = true;
        return run();
    }

    /** Decides the obligations of these claims alone. All others stay open, so a proof counts only given those. */
    Result<P> runAlone(Set<String> claims) {
        FirstExploration<P> exploration = FirstExploration.ofSmallestGroups(context, refutation);
        endAtClaimError(exploration::claimError);
        refutation.show(exploration.broken());
        ObligationProver own = context.proofsOf(claims);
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
        context.tellAll(provisional);
        SystemProofs<P> proofs = new SystemProofs<>(context, context.withOthersOpen(own.checked(provisional)));
        return new Result<>(model, this, new ProofAttempt<>(proofs, exploration, lemmaFile));
    }

    /** A false invariant that was left out is a refutation, which the error would lose. */
    private void endAtClaimError(Supplier<Optional<ProtocolException>> error) {
        if (context.progress.endsAtClaimError() && !model.lacksInvariants()) {
            error.get().ifPresent(it -> {
                throw it;
            });
        }
    }

    /** Beside a refutation, or without an invariant that a run breaks, an open goal tells the author nothing. */
    private boolean showsOpenGoals(FirstExploration<P> exploration) {
        return !exploration.hasRefuted() && !model.lacksInvariants() && !context.options.quick();
    }

    private boolean hasNoNewLemmas(ProofAttempt<P> attempt) {
        return attempt.proofs().context().equals(context);
    }

    /**
     * Begins again without the invariants and terminations that these runs break, if they break nothing else. Where no
     * inference replaces such invariants, the rest must have short proofs: a counterexample to induction would only show what was left out.
     */
    private Optional<Result<P>> runWithoutRefuted(Map<String, Trace> broken) {
        prover.noteOverruled(broken.keySet());
        List<ClaimReport> refuted = LeftOutClaims.among(broken, context);
        if (refuted.isEmpty() || !triedWithout.addAll(broken.keySet())) {
            return Optional.empty();
        }
        refutation.showIfOfGoal(broken);
        refutation.postpone(broken);
        return Optional.of(new ProofStages<>(model.without(refuted), checks, Optional.of(refutation)))
                .filter(rest -> infers() || !rest.model.lacksInvariants() || rest.prover.hasShortProofs())
                .map(ProofStages::run);
    }

    /**
     * Once all is proved of lock-step runs, searches the invariants that show claims of told results too.
     *
     * @param goals those claims, as they read if results are told
     * @return whether the attempt has other proofs now
     */
    boolean inferForToldResults(ProofAttempt<P> attempt, List<GuidedClaim> goals) {
        SystemProofs<P> known = attempt.proofs();
        if (goals.isEmpty() || !known.isAllProved() || !infers() || context.scheduler.isCancelled()) {
            return false;
        }
        InvariantStrengthening<P> strengthening =
                new InvariantStrengthening<>(stated, known.decisions(), any -> false, (goal, lemmas) -> {});
        Optional<SystemProofs<P>> stronger =
                during(Attempt.Stage.LEMMAS, () -> strengthening.searchedFor(known, goals));
        stronger.ifPresent(attempt::use);
        return stronger.isPresent();
    }

    /** Stores lemmas that have proved everything for the next verification. */
    void keepLemmas(ProofAttempt<P> attempt) {
        if (attempt.runs().broken().isEmpty()) {
            lemmaFile.entry().keep(attempt.proofs().context().lemmas);
        }
    }

    private <R> R during(Attempt.Stage stage, Supplier<R> work) {
        return context.scheduler.attempts().during(stage, work);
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
        if (context.options.quick() || !prover.hasShortProofs()) {
            return Optional.empty();
        }
        refutation.show(Map.of());
        return prover.attempt(() -> checks.startOnObligations(context), context::tellAll)
                .filter(ObligationDecisions::areProved)
                .map(decisions -> {
                    exploration.continueAsCrossCheck();
                    return new ProofAttempt<>(new SystemProofs<>(context, decisions), exploration, lemmaFile);
                });
    }

    /**
     * Looks for runs against the claims that have no short proof.
     *
     * @return whether inference is to follow
     */
    private boolean searchCheapRuns(FirstExploration<P> exploration) {
        checks.startOnObligations(context);
        RunSearches<P> runs = exploration.await();
        if (runs.broken().isEmpty()) {
            runs.afterCounterexamples(prover.refuted(obligation -> isTermination(obligation.claim())));
        }
        // a run makes most counterexamples to induction needless, and costs less than finding them all
        runs.searchThrough(RunSearch.BESIDE_COORDINATOR);
        refutation.show(runs.broken());
        if (runs.broken().keySet().stream().allMatch(this::isTermination)
                && !LeftOutClaims.among(runs.broken(), context).isEmpty()) {
            return false;
        }
        runs.afterCounterexamples(prover.refuted(runs.broken().keySet()));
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

    /** Decides every obligation. The bounded check waits unless all are proved, since inference may replace the proofs. */
    private ProofAttempt<P> decide(FirstExploration<P> exploration, boolean expectsInference) {
        RunSearches<P> runs = exploration.await();
        ObligationDecisions provisional =
                prover.decideProvisionally(runs.broken().keySet(), expectsInference);
        context.tellAll(provisional);
        ObligationDecisions decisions = provisional.areProved() ? prover.checked(provisional) : provisional;
        ProofAttempt<P> attempt = new ProofAttempt<>(new SystemProofs<>(context, decisions), exploration, lemmaFile);
        if (decisions.areProved()) {
            exploration.storeIfComplete();
            attempt.settle();
        }
        runs.afterProofs(decisions.failed(context.options));
        return attempt;
    }

    private boolean isTermination(String claim) {
        return context.system.terminations().stream()
                .anyMatch(chain -> chain.name().equals(claim));
    }

    /** Searches the invariants that the specification lacks, and decides all obligations again with them. */
    private void inferInvariants(ProofAttempt<P> attempt) {
        if (!attempt.runs().isUndecided() || !isForInference(attempt)) {
            return;
        }
        InvariantStrengthening<P> strengthening = new InvariantStrengthening<>(
                context,
                attempt.firstProofs().decisions(),
                suspicion -> !seeksOnlyProof && attempt.runs().refutesAfter(suspicion),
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
        if (!attempt.runs().isUndecided()
                || isForInference(attempt)
                || context.options.quick()
                || context.scheduler.isCancelled()) {
            return;
        }
        ObligationDecisions decisions = attempt.firstProofs().decisions();
        List<ClaimReport> claims = new VerdictDerivation(context, decisions, Map.of(), Set.of(), false).claims();
        OpenClaimAdvice advice = during(Attempt.Stage.ADVICE, () -> earlyAdvice(claims, decisions));
        attempt.keep(advice);
        if (advice.lacksOnlyInvariants()) {
            attempt.note(List.of("the claims are true: adding the inferred invariants proves them"));
            attempt.settle();
        }
    }

    private OpenClaimAdvice earlyAdvice(List<ClaimReport> claims, ObligationDecisions decisions) {
        OpenClaimAdvice advice = new OpenClaimAdvice(claims, context, decisions);
        advice.giveEarly(claims, claim -> {
            if (!context.scheduler.isCancelled()) {
                context.progress.advised(claim);
            }
        });
        return advice;
    }

    /** The costly searches for runs against the open claims. A refutation is reported without inferred lemmas. */
    private void searchLongRuns(ProofAttempt<P> attempt) {
        RunSearches<P> runs = attempt.runs();
        if (attempt.isSettled()
                || (infers() && !LeftOutClaims.among(runs.broken(), context).isEmpty())) {
            return;
        }
        if (runs.isUndecided() && !context.scheduler.isCancelled()) {
            context.progress.searchingLongRuns();
        }
        runs.complete();
        refutation.show(runs.broken());
        attempt.note(runs.notes());
        if (!runs.broken().isEmpty()) {
            attempt.use(
                    hasNoNewLemmas(attempt)
                            ? new SystemProofs<>(context, attempt.proofs().decisions())
                            : attempt.firstProofs());
        }
    }

    /** Ends an attempt in which lemmas have proved everything. */
    private void settleByLemmas(ProofAttempt<P> attempt) {
        keepLemmas(attempt);
        attempt.settle();
    }

    private boolean infers() {
        return context.inference == InferenceMode.PROVE && !context.options.quick();
    }

    private boolean mayInfer() {
        return infers() && context.lemmas.isEmpty();
    }

    private boolean isForInference(ProofAttempt<P> attempt) {
        return mayInfer()
                && InvariantStrengthening.mayHelp(attempt.firstProofs().decisions());
    }
}
