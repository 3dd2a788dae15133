package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.obligation.Obligation;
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
 * <pre>
 * proofs, small groups ──┬─ all proved ───────────────────────────────────→ branches, runs, exploration ─→ verdicts
 * first exploration ─────┴─ else: runs against claims → proofs that are left → more runs, inference ─────↗
 * </pre>
 *
 * @param <P> the processes
 */
final class Verification<P extends RoundProcess<?, ?>> {
    private final Context<P> context;
    private final Translation<P> translation;
    private Optional<Advice> earlyAdvice = Optional.empty();

    Verification(Context<P> context, Translation<P> translation) {
        this.context = context;
        this.translation = translation;
    }

    /**
     * Runs the tasks.
     *
     * @throws Disagreement if a run breaks a claim that was proved
     */
    Verdicts verdicts() {
        Runnable crossChecks = () -> translation.start(context.system, context.obligations);
        Speculation<P> speculation = new Speculation<>(context);
        Optional<Map<Obligation, Decision>> attempted = speculation.prove(crossChecks);
        if (attempted.filter(Verification::areProved).isPresent()) {
            return new SideTasks<>(context, attempted.get(), true)
                    .verdicts(speculation.crossCheck(), claims -> advised(claims, attempted.get()), List.of());
        }
        crossChecks.run();
        RunSearches<P> runs = speculation.firstRuns();
        Map<Obligation, Decision> decided = decide(speculation.proofs(), attempted, runs);
        Strengthening<P> strengthening = new Strengthening<>(context, decided);
        boolean infers = context.inference == Backend.Inference.PROVE
                && context.lemmas.isEmpty()
                && !context.options.quick()
                && strengthening.mayHelp();
        boolean areTrue = !infers && runs.isUndecided() && adviseEarly(decided);
        if (infers && runs.isUndecided()) {
            Optional<Strengthening.Result<P>> result = strengthening.searchedBeside(runs);
            if (result.isPresent()) {
                return inferred(result.get(), runs);
            }
        } else if (!areTrue) {
            runs.last(() -> false);
        }
        return new SideTasks<>(context, decided, runs.broken().isEmpty() && areProved(decided))
                .verdicts(
                        runs,
                        claims -> advised(claims, decided),
                        areTrue
                                ? List.of("the claims are true: adding the inferred invariants proves them")
                                : runs.notes());
    }

    private Verdicts inferred(Strengthening.Result<P> result, RunSearches<P> runs) {
        Context<P> stronger = result.context();
        translation.start(stronger.system, stronger.obligations);
        boolean isAllProved = result.isAllProved();
        if (isAllProved && runs.broken().isEmpty()) {
            context.storedLemmas().keep(stronger.lemmas);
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

    /** Decides the obligations where the speculation has not proved all, with the cheap searches for runs. */
    private Map<Obligation, Decision> decide(
            Optional<Proofs> begun, Optional<Map<Obligation, Decision>> attempted, RunSearches<P> runs) {
        Proofs anew = context.proofs(context.prover);
        boolean passesSmallGroups =
                begun.isEmpty() ? runs.broken().isEmpty() && anew.refuted().isEmpty() : attempted.isPresent();
        if (passesSmallGroups) {
            runs.beforeLongProofs();
        }
        // the speculation counts only if it has done just what would have been done after these runs
        Optional<Proofs> counted =
                begun.filter(any -> attempted.isEmpty() || runs.broken().isEmpty());
        Proofs proofs = counted.orElse(anew);
        Map<Obligation, Decision> decided = counted.flatMap(any -> attempted).orElseGet(() -> {
            runs.beforeProofs(context.obligations, proofs.refuted(), proofs::remainder);
            return proofs.decide(runs.broken().keySet());
        });
        context.tellAll(decided);
        runs.afterProofs(failed(decided, context.options), proofs::remainder);
        return decided;
    }

    /** Advises while no run breaks a claim, and returns whether that has shown that none can. */
    private boolean adviseEarly(Map<Obligation, Decision> decided) {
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

    private static Advice advice(Context<?> context, List<ClaimReport> claims, Map<Obligation, Decision> decided) {
        Map<Obligation, Outcome> outcomes = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> decision.outcome()
                .filter(any -> !decision.isProved())
                .ifPresent(outcome -> outcomes.put(obligation, outcome)));
        return new Advice(claims, context, outcomes);
    }

    private List<ClaimReport> advised(List<ClaimReport> claims, Map<Obligation, Decision> decided) {
        return earlyAdvice
                .filter(it -> it.fits(claims))
                .orElseGet(() -> advice(context, claims, decided))
                .advised(claims);
    }

    static boolean areProved(Map<Obligation, Decision> decided) {
        return decided.values().stream().allMatch(Decision::isProved);
    }

    /** The obligations whose proof failed or that have a counterexample; they suggest that a run breaks a claim. */
    static Map<Obligation, ObligationReport> failed(Map<Obligation, Decision> decided, Options options) {
        Map<Obligation, ObligationReport> failed = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> failed.put(obligation, decision.report()));
        failed.values()
                .removeIf(each ->
                        each.verdict().isGood() || (options.quick() && each.verdict() instanceof Verdict.Unknown));
        return failed;
    }
}
