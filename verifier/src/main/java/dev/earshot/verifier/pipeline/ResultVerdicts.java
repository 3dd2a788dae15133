package dev.earshot.verifier.pipeline;

import static dev.earshot.verifier.pipeline.ResultNotes.names;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.obligation.results.ResultProofs;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.OutputReading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the verdicts on lock-step runs over to the results that users get. A process's result is its first output, or
 * one that it is {@linkplain Telling told}.
 *
 * <p>Where results are told, a claim stays proved only if it is proved of told results too, or the author has excepted
 * it. The same goes for a claim that is proved given others.
 */
@NullMarked
final class ResultVerdicts {
    /** Whether a sequent was proved, as the store keeps it. */
    private record Answer(boolean isProved) {}

    private final ObligationContext<?> context;
    private final ProvisionalVerdicts lockstep;
    private final Telling<?> telling;
    private final Set<String> proved;

    /** The proved claims, and those that are proved given others. An open invariant is given in all of them. */
    private final Set<String> provedOrGiven;

    private final Optional<ResultProofs> proofs;
    private final ResultNotes notes;
    private final Map<String, String> examples = new HashMap<>();

    private ResultVerdicts(ObligationContext<?> context, Optional<OutputReading> output, ProvisionalVerdicts lockstep) {
        this.context = context;
        this.lockstep = lockstep;
        this.telling = context.protocol.telling();
        this.proved = claimsWith(lockstep.claims(), Verdict.Proved.class::isInstance);
        this.provedOrGiven = claimsWith(lockstep.claims(), ProofGate::saysProved);
        this.proofs =
                output.map(it -> new ResultProofs(context.system, it, provedOrGiven::contains, new StoredSolver()));
        this.notes = new ResultNotes(
                context,
                output,
                proofs,
                output.map(it -> new ClaimsOnOutputs(context.system, it, new StoredSolver()::provesAtOnce)),
                proved);
    }

    static Set<String> claimsWith(List<ClaimReport> claims, Predicate<Verdict> wanted) {
        return claims.stream()
                .filter(claim -> wanted.test(claim.verdict()))
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
    }

    /**
     * The verdicts and notes for users.
     *
     * @param output empty if it cannot be read
     */
    static ProvisionalVerdicts of(
            ObligationContext<?> context, Optional<OutputReading> output, ProvisionalVerdicts lockstep) {
        ResultVerdicts verdicts = new ResultVerdicts(context, output, lockstep);
        if (verdicts.provedOrGiven.isEmpty() || context.scheduler.isCancelled()) {
            return lockstep;
        }
        ProvisionalVerdicts derived =
                verdicts.telling.mightHappen() ? verdicts.ofToldResults() : verdicts.ofComputedResults();
        // the notes qualify proofs
        return verdicts.proved.isEmpty() ? lockstep.with(derived.claims(), ReportNotes.NONE) : derived;
    }

    private ProvisionalVerdicts ofToldResults() {
        Optional<String> forgery = unprovedWitnessCondition();
        if (forgery.isPresent()) {
            return ofForgedResults(forgery.get());
        }
        List<? extends Claim<?>> required = telling.claims().stream()
                .filter(claim -> provedOrGiven.contains(claim.name()) && !ResultNotes.justifiesTelling(claim))
                .toList();
        List<String> unproved = names(required, claim -> !holdsIfTold(claim));
        // of a DecidingProcess the probe finds no harm that a proof excludes, so it is only asked if one is missing
        boolean isExact = DecidingProcess.class.isAssignableFrom(context.protocol.type());
        if ((!unproved.isEmpty() || !isExact) && !telling.mayHappen()) {
            return telling.isPossible()
                    ? lockstep.with(lockstep.claims(), ReportNotes.of(List.of(notes.harmNote(unproved))))
                    : ofComputedResults();
        }
        List<String> held = names(required, claim -> proved.contains(claim.name()) && !unproved.contains(claim.name()));
        List<String> restated = held.stream().filter(this::readsResults).toList();
        List<ClaimReport> claims = lockstep.claims().stream()
                .map(claim -> unproved.contains(claim.name()) ? withheld(claim) : claim)
                .toList();
        List<GuidedClaim> open = unproved.stream()
                .filter(name -> example(name).isEmpty())
                .flatMap(name -> proofs.map(it -> it.ifAllAreTold(name)).stream())
                .toList();
        return (telling.isPossible() ? lockstep : ofComputedResults())
                .with(claims, notes.ofToldResults(required, held, restated))
                .withToldResults(held, open);
    }

    private boolean readsResults(String claim) {
        return proofs.map(it -> it.readsResults(claim)).orElse(true);
    }

    /** The first reason why liars may suffice to make a process take a result. */
    private Optional<String> unprovedWitnessCondition() {
        return telling.witnessConditions().claims().stream()
                .map(Claim::name)
                .filter(name ->
                        proofs.filter(it -> it.provesWitnessCondition(name)).isEmpty())
                .findFirst()
                .filter(any -> telling.mayHappen());
    }

    /**
     * A forged result need not even agree with the others. It is irrevocable all the same: only a process without a result
     * is told one, and that process keeps it.
     */
    private ProvisionalVerdicts ofForgedResults(String condition) {
        List<String> unproved = names(
                telling.claims(),
                claim -> provedOrGiven.contains(claim.name())
                        && readsResults(claim.name())
                        && !ResultNotes.isIrrevocability(claim));
        String why = ": it is not proved that " + condition + ", so a process that lags may be told a lie";
        String hint = "assume in the class a bound on the liars that no round changes, or " + notes.forbidding();
        List<ClaimReport> claims = lockstep.claims().stream()
                .map(claim -> unproved.contains(claim.name()) ? withheld(claim, why, hint) : claim)
                .toList();
        return lockstep.with(claims, ReportNotes.NONE);
    }

    private boolean holdsIfTold(Claim<?> claim) {
        BooleanSupplier isBroken = () -> !example(claim.name()).isEmpty();
        return ToldResults.isUnaffected(claim)
                || proofs.filter(it -> it.holdsIfTold(claim.name(), isBroken)).isPresent();
    }

    private ClaimReport withheld(ClaimReport claim) {
        String example = example(claim.name());
        String strengthening = example.isEmpty()
                ? "if no told result can break it, state as an invariant what holds of all processes once one has an"
                        + " output; otherwise "
                : "";
        return withheld(
                claim,
                example,
                strengthening + notes.forbidding()
                        + "; or, if only computed results are meant, name the claim in spec.allowTelling(\""
                        + claim.name() + "\")");
    }

    private static ClaimReport withheld(ClaimReport claim, String detail, String hint) {
        String premise = claim.verdict() instanceof Verdict.Given given
                ? "given " + ResultNotes.quoted(given.claims()) + ", "
                : "";
        Verdict unknown = new Verdict.Unknown(
                premise + "it is proved of the results that processes compute, but not of one that a process is told"
                        + " by another" + detail,
                Optional.empty(),
                "",
                hint);
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), unknown, claim.scope(), claim.obligations());
    }

    /** A run in which a told result breaks the claim, in words; empty if none is found. */
    private String example(String claim) {
        return examples.computeIfAbsent(claim, this::searchedExample);
    }

    private String searchedExample(String claim) {
        return lockstep.proved()
                .toldRuns(context)
                .against(Set.of(claim))
                .map(run -> ": "
                        + Telling.example(
                                run.schedule().parameters(),
                                run.schedule().inputs(),
                                run.violation().orElseThrow()))
                .orElse("");
    }

    private ProvisionalVerdicts ofComputedResults() {
        return lockstep.with(lockstep.claims(), notes.ofComputedResults());
    }

    private final class StoredSolver implements ResultProofs.Solver {
        @Override
        public boolean provesAtOnce(Sequent sequent) {
            return stored("glance", sequent, () -> context.prover.glance(sequent));
        }

        @Override
        public boolean proves(Sequent sequent) {
            Prover prover = context.prover;
            int least = context.session.groups().least();
            return stored(
                    "little",
                    sequent,
                    () -> prover.prove(prover.searched(List.of(sequent), least).get(0), Prover.Patience.LITTLE));
        }

        private boolean stored(String patience, Sequent sequent, Supplier<Outcome> attempt) {
            return context.results
                    .of(Answer.class, () -> List.of(patience, sequent, context.options.proving()))
                    .orElse(() -> new Answer(attempt.get() instanceof Outcome.Proved))
                    .isProved();
        }
    }
}
