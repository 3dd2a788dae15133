package dev.earshot.verifier.pipeline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.proof.ObligationContext;
import dev.earshot.verifier.results.OutputComparisons;
import dev.earshot.verifier.results.ResultProofs;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.OutputReading;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the verdicts on lock-step runs over to the results that users get. A process's result is its first output, or
 * one that it is {@linkplain Telling told}.
 *
 * <p>Where results are told, a claim stays proved only if it is proved of told results too, or the author has excepted
 * it. Notes say why results are not told, and when first outputs can differ although a claim compares outputs.
 */
@NullMarked
final class ResultVerdicts {
    /** Whether a sequent was proved, as the store keeps it. */
    private record Answer(boolean isProved) {}

    private final ObligationContext<?> context;
    private final Optional<OutputReading> output;
    private final ProvisionalVerdicts lockstep;
    private final Telling<?> telling;
    private final Set<String> proved;
    private final Optional<ResultProofs> proofs;

    private ResultVerdicts(ObligationContext<?> context, Optional<OutputReading> output, ProvisionalVerdicts lockstep) {
        this.context = context;
        this.output = output;
        this.lockstep = lockstep;
        this.telling = context.protocol.telling();
        this.proved = lockstep.claims().stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Proved)
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
        this.proofs = output.map(it -> new ResultProofs(context.system, it, proved::contains, new StoredSolver()));
    }

    /**
     * The verdicts and notes for users.
     *
     * @param output empty if it cannot be read
     */
    static ProvisionalVerdicts of(
            ObligationContext<?> context, Optional<OutputReading> output, ProvisionalVerdicts lockstep) {
        ResultVerdicts verdicts = new ResultVerdicts(context, output, lockstep);
        if (verdicts.proved.isEmpty() || context.scheduler.isCancelled()) {
            return lockstep;
        }
        ProvisionalVerdicts derived =
                verdicts.telling.mightHappen() ? verdicts.ofToldResults() : verdicts.ofComputedResults();
        return derived.with(
                derived.claims(),
                ReportNotes.of(verdicts.unverifiedNote().stream().toList()));
    }

    private ProvisionalVerdicts ofToldResults() {
        List<? extends Claim<?>> required = telling.claims().stream()
                .filter(claim -> proved.contains(claim.name()) && !justifiesTelling(claim))
                .toList();
        List<String> unproved = names(required, claim -> !holdsIfTold(claim));
        // of a DecidingProcess the probe finds no harm that a proof excludes, so it is only asked if one is missing
        boolean isExact = DecidingProcess.class.isAssignableFrom(context.protocol.type());
        if ((!unproved.isEmpty() || !isExact) && !telling.mayHappen()) {
            return telling.isPossible()
                    ? lockstep.with(lockstep.claims(), ReportNotes.of(List.of(harmNote(unproved))))
                    : ofComputedResults();
        }
        List<String> held = names(required, claim -> !unproved.contains(claim.name()));
        List<String> restated = held.stream()
                .filter(claim -> proofs.map(it -> it.readsResults(claim)).orElse(true))
                .toList();
        ReportNotes notes = ReportNotes.of(note(telling.excepted(), "is claimed", "are claimed").stream()
                        .map(it -> it + " only of results that processes compute themselves, and not of told ones")
                        .toList())
                .and(bypassNote().stream().toList())
                .and(lagNote(required, held, Claim.Kind.PROPERTY))
                .andSelfChecks(lagNote(required, held, Claim.Kind.INVARIANT))
                .andSelfChecks(note(restated, "is proved", "are proved").stream()
                        .map(it -> it + " of told results too")
                        .toList());
        List<ClaimReport> claims = lockstep.claims().stream()
                .map(claim -> unproved.contains(claim.name()) ? withheld(claim) : claim)
                .toList();
        return (telling.isPossible() ? lockstep : ofComputedResults())
                .with(claims, notes)
                .withProvedIfTold(held);
    }

    private boolean holdsIfTold(Claim<?> claim) {
        return ToldResults.isUnaffected(claim)
                || proofs.filter(it -> it.holdsIfTold(claim.name())).isPresent();
    }

    private static List<String> names(List<? extends Claim<?>> claims, Predicate<Claim<?>> wanted) {
        return claims.stream().filter(wanted).map(Claim::name).toList();
    }

    /** All results are one output, so these two claims hold of told results if they hold of computed ones. */
    private static boolean justifiesTelling(Claim<?> claim) {
        Object code = ToldResults.code(claim);
        return Consensus.agreement().getClass().isInstance(code)
                || Consensus.irrevocability().getClass().isInstance(code);
    }

    private String harmNote(List<String> unproved) {
        Telling.Harm harm = telling.harm().orElseThrow();
        return "a process that lags is not told the result, since that would break \"" + harm.claim() + "\": "
                + harm.example() + ". Add spec.forbidTelling() to confirm that. If only computed results are meant, add"
                + " spec.allowTelling(" + quoted(unproved.isEmpty() ? List.of(harm.claim()) : unproved) + ")";
    }

    /** A claim about the fields behind {@code output()} is easily taken for one about results. */
    private Optional<String> bypassNote() {
        return output.map(OutputReading::bypassed)
                .filter(fields -> !fields.isEmpty())
                .map(fields -> "a told result bypasses the fields that output() reads, so the claims about "
                        + String.join(", ", fields) + " say nothing of it; if they must cover every result, "
                        + forbidding());
    }

    /** The model has all processes in the same round, and an engine also tells one that is behind. */
    private List<String> lagNote(List<? extends Claim<?>> claims, List<String> held, Claim.Kind kind) {
        List<String> resting = names(
                claims,
                claim -> claim.kind() == kind
                        && held.contains(claim.name())
                        && !ToldResults.isUnaffected(claim)
                        && proofs.orElseThrow().restsOnTellersRound(claim.name()));
        return note(resting, "is proved", "are proved").stream()
                .map(it -> it + " of a told process as it is in the teller's round; one that is told while it lags has"
                        + " the fields of an earlier round, so if those matter, " + forbidding())
                .toList();
    }

    /** The class may tell although the verified specification does not. */
    private String forbidding() {
        return "state spec.forbidTelling()"
                + (telling.isOn()
                        ? ""
                        : " in the specification of " + context.protocol.name()
                                + " itself, since that decides what its engines do");
    }

    /** With some claims selected, agreement may be proved without irrevocability. */
    private Optional<String> unverifiedNote() {
        List<? extends Claim<?>> stated = context.protocol.spec().claims().stream()
                .filter(ResultVerdicts::justifiesTelling)
                .toList();
        Optional<String> agreement = stated.stream()
                .filter(claim -> claim.kind() != Claim.Kind.STEP && proved.contains(claim.name()))
                .map(Claim::name)
                .findFirst();
        List<String> steps = stated.stream()
                .filter(claim -> claim.kind() == Claim.Kind.STEP)
                .map(Claim::name)
                .toList();
        return agreement
                .filter(any -> context.protocol.spec().agreesOnOutput()
                        && steps.stream().noneMatch(this::isVerified))
                .map(name -> revocable(name) + "verify \"" + steps.get(0) + "\" as well");
    }

    private boolean isVerified(String claim) {
        return lockstep.claims().stream().anyMatch(it -> it.name().equals(claim));
    }

    private static String revocable(String claim) {
        return "\"" + claim
                + "\" compares the outputs of one round, so results can still differ if an output changes; ";
    }

    private ClaimReport withheld(ClaimReport claim) {
        String example = example(claim.name());
        String strengthening = example.isEmpty()
                ? "if no told result can break it, state as an invariant what holds of all processes once one has an"
                        + " output; otherwise "
                : "";
        Verdict unknown = new Verdict.Unknown(
                "it is proved of the results that processes compute, but not of one that a process is told by another"
                        + example,
                Optional.empty(),
                "",
                strengthening + forbidding()
                        + "; or, if only computed results are meant, name the claim in spec.allowTelling(\""
                        + claim.name() + "\")");
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), unknown, claim.scope(), claim.obligations());
    }

    /** A run in which a told result breaks the claim, in words; empty if none is found. */
    private String example(String claim) {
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
        Optional<String> note = context.protocol.spec().agreesOnOutput() ? liarsNote() : consensusNote();
        return lockstep.with(lockstep.claims(), ReportNotes.of(note.stream().toList()));
    }

    private Optional<String> liarsNote() {
        return telling.isStated() && !telling.isForbidden()
                ? Optional.of("no result is told in spite of allowTelling(), since the assumptions let the liars change"
                        + " between rounds; assume ValueFaults.onlyFirstLie(f) in all rounds if they stay the same")
                : Optional.empty();
    }

    /** The note on claims that compare outputs, unless they are those of {@link Consensus}. */
    private Optional<String> consensusNote() {
        Optional<String> comparing = output.stream()
                .flatMap(it -> OutputComparisons.of(it).stream())
                .filter(proved::contains)
                .findFirst()
                .or(this::implyingAgreement);
        if (comparing.isEmpty()) {
            return Optional.empty();
        }
        if (!proofs.orElseThrow().claimsIrrevocability(this::isVerified)) {
            return Optional.of(revocable(comparing.get()) + "claim Consensus.irrevocability() as well");
        }
        return !telling.isStated() && telling.areLiarsBounded() && proofs.get().claimsAgreement(proved::contains)
                ? Optional.of("the claims imply agreement and irrevocability, but do not use Consensus, so a process"
                        + " that lags is not told the result; add spec.allowTelling() to tell it, or"
                        + " spec.forbidTelling() to confirm that")
                : Optional.empty();
    }

    /** A claim may compare outputs by way of something else, as "every output is the coordinator's value" does. */
    private Optional<String> implyingAgreement() {
        return proofs.flatMap(it -> it.claimsOnOutputs().stream()
                .filter(claim -> proved.contains(claim) && it.claimsAgreement(claim::equals))
                .findFirst());
    }

    private static Optional<String> note(List<String> claims, String ofOne, String ofSeveral) {
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of(quoted(claims) + " " + (claims.size() == 1 ? ofOne : ofSeveral));
    }

    private static String quoted(List<String> claims) {
        return claims.stream().map(claim -> "\"" + claim + "\"").collect(Collectors.joining(", "));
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
