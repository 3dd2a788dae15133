package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.smt.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The order of the tasks that decide the claims of one protocol.
 *
 * <ol>
 *   <li>Try the lemmas of the lemma file. An edit that keeps them true ends here.
 *   <li>Speculate: try all proofs, beside the first exploration. A specification with all its invariants ends here.
 *   <li>Decide every obligation from the stated invariants, with the cheap searches for runs.
 *   <li>Work on what is open: infer the missing invariants, or else advise the author. The costly searches for runs
 *       follow if a claim is still open.
 *   <li>Conclude: {@link SideTasks} derives the verdicts, and cross-checks the proofs.
 * </ol>
 *
 * @param <P> the processes
 */
final class Verification<P extends RoundProcess<?, ?>> {
    private final Context<P> context;
    private final Translation<P> translation;
    private final SavedLemmas<P> saved;
    private Optional<Advice> earlyAdvice = Optional.empty();

    Verification(Context<P> context, Translation<P> translation, SavedLemmas<P> saved) {
        this.saved = saved;
        this.context = context;
        this.translation = translation;
    }

    /**
     * Runs the tasks.
     *
     * @throws Disagreement if a run breaks a claim that was proved
     */
    Verdicts verdicts() {
        Optional<Strengthening.Result<P>> bySaved =
                mayInfer() ? saved.provingAll(translation::start) : Optional.empty();
        if (bySaved.isPresent()) {
            Speculation<P> exploration = new Speculation<>(bySaved.get().context()).afterProofs();
            return inferred(bySaved.get(), exploration.crossCheck());
        }

        Speculation<P> speculation = new Speculation<>(context);
        Optional<Map<ProofObligation, Decision>> attempted = speculation.prove(this::startValidation);
        if (attempted.filter(Verification::areProved).isPresent()) {
            return allProved(speculation, attempted.get());
        }

        startValidation();
        RunSearches<P> runs = speculation.firstRuns();
        Map<ProofObligation, Decision> decided = decide(speculation.proofs(), attempted, runs);

        Strengthening<P> strengthening = new Strengthening<>(context, decided);
        return runs.isUndecided() && mayInfer() && strengthening.mayHelp()
                ? byInference(strengthening.searched(saved), speculation, decided, runs)
                : withAdvice(decided, runs);
    }

    private void startValidation() {
        translation.start(context.system, context.obligations);
    }

    private Verdicts allProved(Speculation<P> speculation, Map<ProofObligation, Decision> decided) {
        return new SideTasks<>(context, decided, true)
                .verdicts(speculation.crossCheck(), claims -> advised(claims, decided), List.of());
    }

    /** Decides the obligations where the speculation has not proved all, with the cheap searches for runs. */
    private Map<ProofObligation, Decision> decide(
            Optional<Proofs> begun, Optional<Map<ProofObligation, Decision>> attempted, RunSearches<P> runs) {
        Proofs anew = context.proofs(context.prover);
        boolean passesSmallGroups =
                begun.isEmpty() ? runs.broken().isEmpty() && anew.refuted().isEmpty() : attempted.isPresent();
        if (passesSmallGroups) {
            runs.beforeLongProofs();
        }
        // speculative decisions assumed that no run breaks a claim, so they are made again if one does
        Optional<Proofs> counted =
                begun.filter(any -> attempted.isEmpty() || runs.broken().isEmpty());
        Proofs proofs = counted.orElse(anew);
        Map<ProofObligation, Decision> decided = counted.flatMap(any -> attempted)
                .orElseGet(() -> {
                    Map<ProofObligation, Integer> refuted = proofs.refuted();
                    if (mayInfer() && refuted.keySet().stream().anyMatch(ProofObligation::restsOnInvariants)) {
                        runs.expectInference();
                    }
                    runs.beforeProofs(context.obligations, refuted, proofs::remainder);
                    return proofs.decide(runs.broken().keySet());
                });
        context.tellAll(decided);
        runs.afterProofs(failed(decided, context.options), proofs::remainder);
        return decided;
    }

    private boolean mayInfer() {
        return context.inference == Backend.Inference.PROVE && context.lemmas.isEmpty() && !context.options.quick();
    }

    /** The verdicts with inferred invariants, unless a run breaks a claim. */
    private Verdicts byInference(
            Strengthening.Result<P> result,
            Speculation<P> speculation,
            Map<ProofObligation, Decision> decided,
            RunSearches<P> runs) {
        if (result.isAllProved()) {
            speculation.keepFirstRuns();
            return inferred(result, runs);
        }
        runs.last(() -> false);
        return runs.broken().isEmpty() ? inferred(result, runs) : asStated(decided, runs, runs.notes());
    }

    private Verdicts inferred(Strengthening.Result<P> result, RunSearches<P> runs) {
        Context<P> stronger = result.context();
        translation.start(stronger.system, stronger.obligations);
        boolean isAllProved = result.isAllProved();
        if (isAllProved && runs.broken().isEmpty()) {
            saved.entry().keep(stronger.lemmas);
        }
        UnaryOperator<List<ClaimReport>> advising = claims -> {
            Advice advice = advice(stronger, claims, result.decided());
            result.open()
                    .ifPresent(open -> claims.forEach(
                            claim -> OpenStep.of(stronger, open, claim).ifPresent(advice::adopt)));
            return advice.advised(claims);
        };
        List<String> notes = isAllProved
                ? List.of()
                : Stream.concat(runs.notes().stream(), result.notes().stream()).toList();
        return new SideTasks<>(stronger, result.decided(), isAllProved)
                .verdicts(runs, advising, notes)
                .leaving(result.open().map(open -> open.claim()));
    }

    /** The verdicts from the stated invariants. The advice comes first, since it can make the costly searches needless. */
    private Verdicts withAdvice(Map<ProofObligation, Decision> decided, RunSearches<P> runs) {
        if (runs.isUndecided() && adviseEarly(decided)) {
            return asStated(decided, runs, List.of("the claims are true: adding the inferred invariants proves them"));
        }
        runs.last(() -> false);
        return asStated(decided, runs, runs.notes());
    }

    private Verdicts asStated(Map<ProofObligation, Decision> decided, RunSearches<P> runs, List<String> notes) {
        return new SideTasks<>(context, decided, runs.broken().isEmpty() && areProved(decided))
                .verdicts(runs, claims -> advised(claims, decided), notes);
    }

    /** Advises while no run breaks a claim, and returns whether that has shown that none can. */
    private boolean adviseEarly(Map<ProofObligation, Decision> decided) {
        if (context.options.quick() || context.scheduler.isCancelled()) {
            return false;
        }
        List<ClaimReport> claims = new Conclusions(
                        context.system, context.protocol, decided, Map.of(), Set.of(), false, context.culprits)
                .claims();
        Advice begun = advice(context, claims, decided);
        earlyAdvice = Optional.of(begun);
        begun.giveEarly(claims, claim -> {
            if (!context.scheduler.isCancelled()) {
                context.progress.advised(claim);
            }
        });
        return begun.lacksOnlyInvariants();
    }

    private static Advice advice(Context<?> context, List<ClaimReport> claims, Map<ProofObligation, Decision> decided) {
        Map<ProofObligation, Outcome> outcomes = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> decision.outcome()
                .filter(any -> !decision.isProved())
                .ifPresent(outcome -> outcomes.put(obligation, outcome)));
        return new Advice(claims, context, outcomes);
    }

    private List<ClaimReport> advised(List<ClaimReport> claims, Map<ProofObligation, Decision> decided) {
        return earlyAdvice
                .filter(it -> it.fits(claims))
                .orElseGet(() -> advice(context, claims, decided))
                .advised(claims);
    }

    static boolean areProved(Map<ProofObligation, Decision> decided) {
        return decided.values().stream().allMatch(Decision::isProved);
    }

    /** The obligations whose proof failed or that have a counterexample; they suggest that a run breaks a claim. */
    static Map<ProofObligation, ObligationReport> failed(Map<ProofObligation, Decision> decided, Options options) {
        Map<ProofObligation, ObligationReport> failed = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> failed.put(obligation, decision.report()));
        failed.values()
                .removeIf(each ->
                        each.verdict().isGood() || (options.quick() && each.verdict() instanceof Verdict.Unknown));
        return failed;
    }
}
