package dev.earshot.verifier.pipeline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.sequence.Sequence;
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
                verdicts.telling.isPossible() ? verdicts.ofToldResults() : verdicts.ofComputedResults();
        return derived.with(
                derived.claims(),
                ReportNotes.of(verdicts.unverifiedNote().stream().toList()));
    }

    private ProvisionalVerdicts ofToldResults() {
        List<String> concerned = telling.claims().stream()
                .filter(claim -> proved.contains(claim.name()) && !justifiesTelling(claim))
                .map(Claim::name)
                .filter(claim -> proofs.map(it -> it.readsResults(claim)).orElse(true))
                .toList();
        List<String> unproved = concerned.stream()
                .filter(claim -> !proofs.map(it -> it.holdsIfTold(claim)).orElse(false))
                .toList();
        // of a DecidingProcess the probe finds no harm that a proof excludes, so it is only asked if one is missing
        boolean isExact = DecidingProcess.class.isAssignableFrom(context.protocol.type());
        if ((!unproved.isEmpty() || !isExact) && !telling.isOn()) {
            return lockstep.with(lockstep.claims(), ReportNotes.of(List.of(harmNote(unproved))));
        }
        List<String> held =
                concerned.stream().filter(claim -> !unproved.contains(claim)).toList();
        ReportNotes notes = ReportNotes.of(note(telling.excepted(), "is claimed", "are claimed").stream()
                        .map(it -> it + " only of results that processes compute themselves, and not of told ones")
                        .toList())
                .and(guardNote().stream().toList())
                .andSelfChecks(note(held, "is proved", "are proved").stream()
                        .map(it -> it + " of told results too")
                        .toList());
        return lockstep.with(
                lockstep.claims().stream()
                        .map(claim -> unproved.contains(claim.name()) ? withheld(claim) : claim)
                        .toList(),
                notes);
    }

    /** All results are one output, so these two claims hold of told results if they hold of computed ones. */
    private static boolean justifiesTelling(Claim<?> claim) {
        Object code = claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim();
        return Consensus.agreement().getClass().isInstance(code)
                || Consensus.irrevocability().getClass().isInstance(code);
    }

    private String harmNote(List<String> unproved) {
        Telling.Harm harm = telling.harm().orElseThrow();
        return "a process that lags is not told the result, since that would break \"" + harm.claim() + "\": "
                + harm.example() + ". Add spec.forbidTelling() to confirm that. If only computed results are meant, add"
                + " spec.allowTelling(" + quoted(unproved.isEmpty() ? List.of(harm.claim()) : unproved) + ")";
    }

    /**
     * A claim that repeats a condition of {@code output()} in other words is true by construction, and no obligation can
     * know that it was meant of results.
     */
    private Optional<String> guardNote() {
        boolean isSequence = Sequence.class.isAssignableFrom(context.protocol.type());
        return proofs.map(ResultProofs::decidingFields)
                .filter(fields -> fields.size() > 1 && !isSequence && !telling.isStated())
                .map(fields -> "output() has a condition on " + String.join(" and ", fields) + ", which a told result"
                        + " need not meet; add spec.forbidTelling() if it must, or else spec.allowTelling()");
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
        String example = telling.harm()
                .filter(harm -> harm.claim().equals(claim.name()))
                .map(harm -> ": " + harm.example())
                .orElse("");
        Verdict unknown = new Verdict.Unknown(
                "it is proved of the results that processes compute, but not of one that a process is told by another"
                        + example,
                Optional.empty(),
                "",
                "state spec.forbidTelling(); or, if only computed results are meant, name the claim in"
                        + " spec.allowTelling(\"" + claim.name() + "\")");
        return new ClaimReport(claim.name(), claim.kind(), claim.where(), unknown, claim.scope(), claim.obligations());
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
