package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.VerificationBackend;
import dev.earshot.verifier.attempts.Attempt;
import dev.earshot.verifier.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.proof.ObligationContext;
import dev.earshot.verifier.proof.ObligationDecisions;
import dev.earshot.verifier.proof.ObligationProver;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.transition.GuidedClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The order in which a verification looks for proofs and for runs against the claims. {@link #run} has that order.
 * The smallest groups are explored first, and then {@link Speculation} runs the proofs beside the larger ones.
 *
 * <p>Each stage tests for itself whether it applies, and none gives a verdict. So a change of the order can cost time or
 * lose a proof, but it cannot let a claim past a check. No attempt exists without its {@link FirstExploration}.
 *
 * @param <P> the processes
 */
final class ProofStages<P extends RoundProcess<?, ?>> {
    private final CrossCheckRunner checks;
    private final SavedLemmas<P> lemmaFile;

    /** The stated claims alone. */
    private final ObligationContext<P> stated;

    /** The stated claims, with the lemmas that the store has if those have proved exactly this input before. */
    private final ObligationContext<P> context;

    private final FirstRefutation refutation;
    private final FirstAnswer<P> answer;

    /** Generates the obligations, and reads the lemma file. */
    ProofStages(ProofModel<P> model, CrossCheckRunner checks, ReportAssembler<P> reports) {
        VerificationBackend.Setup setup = model.subject().setup();
        boolean infers = setup.inference() == VerificationBackend.InferenceMode.PROVE;
        this.stated = model.withObligations();
        this.checks = checks;
        this.lemmaFile = new SavedLemmas<>(
                stated, model.composition().system(), setup.lemmas().filter(any -> infers));
        this.context = infers ? lemmaFile.entry().find().map(stated::with).orElse(stated) : stated;
        this.refutation = new FirstRefutation(context);
        this.answer = new FirstAnswer<>(context, (verdicts, notes) -> reports.ofUnfinished(model, verdicts, notes));
    }

    /** What the author is told if the stages take long. */
    FirstAnswer<P> firstAnswer() {
        return answer;
    }

    /**
     * Decides every obligation once, and then works on what is open until a stage settles it.
     *
     * @param interim is given the attempt after an inference that has failed, before the long searches for runs
     */
    ProofAttempt<P> run(Consumer<ProofAttempt<P>> interim) {
        FirstExploration<P> exploration = FirstExploration.ofSmallestGroups(context, refutation);
        ProofAttempt<P> attempt = during(Attempt.Stage.LEMMAS, () -> proveFromSavedLemmas(exploration))
                .orElseGet(() -> proveFromStatedInvariants(exploration));
        List<Consumer<ProofAttempt<P>>> whileOpen = List.of(
                this::inferInvariants, this::adviseEarly, it -> reportEarly(it, interim), this::searchLongerRuns);
        for (Consumer<ProofAttempt<P>> stage : whileOpen) {
            if (!attempt.isSettled()) {
                stage.accept(attempt);
            }
        }
        // after a proof of everything, the exploration goes on beside the cross-checks
        if (!attempt.isSettled()) {
            refutation.show(attempt.runs().broken());
        }
        return attempt;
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
                new InvariantStrengthening<>(stated, known.decisions(), any -> false, (open, step, advice) -> {});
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
            exploration.proofsAre(FirstExploration.ProofState.PROVED);
            exploration.queue();
            ProofAttempt<P> attempt = new ProofAttempt<>(proofs, exploration, lemmaFile);
            settleByLemmas(attempt);
            return attempt;
        });
    }

    /**
     * Tries all proofs beside the first exploration; a specification with all its invariants ends here. Otherwise the
     * cheap searches for runs follow.
     */
    private ProofAttempt<P> proveFromStatedInvariants(FirstExploration<P> exploration) {
        Speculation.Result result =
                new Speculation<>(context, exploration).prove(() -> checks.startOnObligations(context));
        if (result instanceof Speculation.AllProved proved) {
            ProofAttempt<P> attempt =
                    new ProofAttempt<>(new SystemProofs<>(context, proved.decisions()), exploration, lemmaFile);
            attempt.settle();
            return attempt;
        }
        ObligationDecisions decisions = decideWithCheapSearches(result, exploration.await());
        return new ProofAttempt<>(new SystemProofs<>(context, decisions), exploration, lemmaFile);
    }

    private ObligationDecisions decideWithCheapSearches(Speculation.Result result, RunSearches<P> runs) {
        ObligationProver prover;
        ObligationDecisions decisions;
        if (result instanceof Speculation.SomeOpen open) {
            // a claim that resists its proof is often false in a large group; the decisions assumed that it is not
            runs.beforeLongProofs();
            boolean stand = runs.broken().isEmpty();
            prover = stand ? open.prover() : context.proofs(context.prover);
            decisions = stand ? open.decisions() : decideAfterRuns(prover, runs);
        } else if (result instanceof Speculation.Undecided undecided) {
            prover = undecided.prover();
            decisions = decideAfterRuns(prover, runs);
        } else {
            prover = context.proofs(context.prover);
            // where the store made the exploration partial, the searches have begun anew, and lack the sampled run
            if (runs.broken().isEmpty() && prover.refuted().isEmpty()) {
                runs.beforeLongProofs();
            }
            decisions = decideAfterRuns(prover, runs);
        }
        context.tellAll(decisions);
        runs.afterProofs(decisions.failed(context.options), prover::remainder);
        return decisions;
    }

    /** Looks for runs against the claims that small groups put in doubt, and tries the proofs that are still of use. */
    private ObligationDecisions decideAfterRuns(ObligationProver prover, RunSearches<P> runs) {
        refutation.show(runs.minimised());
        if (mayInfer() && (runs.hasRefutedGoal() || prover.refutesAny(ProofObligation::restsOnInvariants))) {
            // a run makes most counterexamples to induction needless, and costs less than finding them all
            runs.expectInference(context.obligations, prover.refuted(this::isOfTermination));
            refutation.show(runs.minimised());
        }
        runs.afterBoundedCheck(context.obligations, prover.refuted(runs.broken().keySet()), prover::remainder);
        refutation.show(runs.minimised());
        return prover.decide(runs.broken().keySet());
    }

    private boolean isOfTermination(ProofObligation obligation) {
        return context.system.terminations().stream()
                .anyMatch(chain -> chain.name().equals(obligation.claim()));
    }

    /** Searches the invariants that the specification lacks, and decides all obligations again with them. */
    private void inferInvariants(ProofAttempt<P> attempt) {
        if (!attempt.runs().isUndecided() || !isForInference(attempt)) {
            return;
        }
        InvariantStrengthening<P> strengthening = new InvariantStrengthening<>(
                context, attempt.firstProofs().decisions(), attempt.runs()::refutesAfter, answer::afterFailedInference);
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

    /** After an inference that has failed, the report does not wait for the long searches, which seldom change it. */
    private void reportEarly(ProofAttempt<P> attempt, Consumer<ProofAttempt<P>> interim) {
        if (attempt.runs().isUndecided() && isForInference(attempt) && !context.scheduler.isCancelled()) {
            answer.outdate();
            interim.accept(attempt);
        }
    }

    /** The costly searches for runs against the open claims. A refutation is reported without inferred lemmas. */
    private void searchLongerRuns(ProofAttempt<P> attempt) {
        RunSearches<P> runs = attempt.runs();
        refutation.show(runs.minimised());
        runs.last(() -> false);
        attempt.note(runs.notes());
        if (!runs.broken().isEmpty()) {
            attempt.use(attempt.firstProofs());
        }
    }

    /** Ends an attempt in which lemmas have proved everything. */
    private void settleByLemmas(ProofAttempt<P> attempt) {
        keepLemmas(attempt);
        attempt.settle();
    }

    private boolean infers() {
        return context.inference == VerificationBackend.InferenceMode.PROVE && !context.options.quick();
    }

    private boolean mayInfer() {
        return infers() && context.lemmas.isEmpty();
    }

    private boolean isForInference(ProofAttempt<P> attempt) {
        return mayInfer()
                && InvariantStrengthening.mayHelp(attempt.firstProofs().decisions());
    }
}
