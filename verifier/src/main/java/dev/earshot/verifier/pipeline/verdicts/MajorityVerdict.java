package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.PartitionedRuns;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.MajorityObligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.VerdictScopeBuilder;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.verdict.VerdictScope;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Derives the provisional verdict on {@code decidesByMajority}. It has {@linkplain MajorityObligations obligations of
 * its own}, which no other proof uses, and {@linkplain PartitionedRuns runs} refute it or cross-check its proof.
 */
@NullMarked
final class MajorityVerdict {
    private static final String REMOVAL = "remove spec.decidesByMajority(), and reads wait for all members";

    /** Whether a sequent was proved, as the store keeps it. */
    private record Answer(boolean isProved, long effort) {}

    /** @param certificate absent unless the solver has just proved it */
    private record Attempted(Answer answer, Duration time, boolean isCached, Optional<Certificate> certificate) {}

    private final ProofProblem<?> problem;
    private final VerificationServices services;
    private final SearchFindings<?> findings;
    private final MajorityClaim claim;
    private final VerdictScope scope;
    private final Map<Sequent, Attempted> attempted = new HashMap<>();

    MajorityVerdict(SearchFindings<?> findings, VerificationServices services, MajorityClaim claim) {
        this.problem = findings.problem();
        this.services = services;
        this.findings = findings;
        this.claim = claim;
        this.scope = new VerdictScopeBuilder(problem.protocol(), problem.system(), List.of()).ofMajority();
    }

    /**
     * The row of the report.
     *
     * @param output empty if it cannot be read
     * @param certificates gets the proofs, for a second solver
     * @throws dev.earshot.verifier.Disagreement if a run breaks the claim although it is proved
     */
    ClaimReport derive(Optional<OutputReading> output, BiConsumer<ProofObligation, Certificate> certificates) {
        Place place = Place.of(claim.where());
        CodePlace where = new CodePlace(place.file(), place.line());
        List<ProofObligation> obligations = output.map(
                        it -> MajorityObligations.of(problem.read(), it, where, this::isProved))
                .orElse(List.of());
        Optional<ProofObligation> open =
                obligations.stream().filter(it -> !isProved(it)).findFirst();
        boolean isProved = output.isPresent() && open.isEmpty();
        Verdict verdict = isProved ? ofProof() : ofNoProof(open);
        Optional<Trace> run = PartitionedRuns.search(problem.instances()::among, services.scheduler()::isCancelled);
        if (run.isPresent()) {
            if (verdict.isGood()) {
                throw new Disagreement(problem.protocol(), MajorityClaim.NAME, run.get());
            }
            return row(new Verdict.Refuted(run.get()), scope.ofRun(), List.of());
        }
        if (!isProved) {
            return row(verdict, scope, List.of());
        }
        obligations.forEach(it -> attempted(it).certificate().ifPresent(proof -> certificates.accept(it, proof)));
        return row(verdict, scope, obligations.stream().map(this::report).toList());
    }

    /** The relations say what the code does only if no operation overflows, and that may rest on the invariants. */
    private Verdict ofProof() {
        if (problem.protocol().isAltered()) {
            return unknown(
                    "messages may be altered, so a Byzantine process could deny that it has taken part", REMOVAL);
        }
        if (AllowedGroups.of(problem, services).smallest().isEmpty()) {
            return unknown("the proof may be vacuous: no group was found that the constraints allow", "");
        }
        Map<String, Trace> broken = findings.runs().get().broken();
        List<String> open = findings.decisions().byObligation().entrySet().stream()
                .filter(it -> it.getKey().isFoundation())
                .filter(it -> !it.getValue().isProved()
                        || broken.containsKey(it.getKey().claim()))
                .map(it -> it.getKey().claim())
                .distinct()
                .toList();
        return open.isEmpty()
                ? new Verdict.Proved(scope.constraints())
                : new Verdict.Given(open, open.stream().anyMatch(broken::containsKey));
    }

    /** @param open absent if the output cannot be read */
    private static Verdict ofNoProof(Optional<ProofObligation> open) {
        if (open.isEmpty()) {
            return unknown("output() cannot be read as logic", "simplify output(), or " + REMOVAL);
        }
        return open.get().kind() == ProofObligation.Kind.IN_RANGE
                ? unknown(
                        "the claim also covers the runs that given and assume exclude, and for those there is no proof of "
                                + open.get().words(),
                        "let the code itself keep the operands in range, as with Math.min, or compute the value only once"
                                + " a majority is heard of; otherwise " + REMOVAL)
                : unknown(
                        "it is not proved that no result comes before some process has heard of a majority in one round",
                        "let each result depend on a field that init sets to a constant, and that only a majority of"
                                + " messages changes; assume, given and invariants do not count here. Otherwise "
                                + REMOVAL);
    }

    private static Verdict unknown(String why, String hint) {
        return new Verdict.Unknown(why, Optional.empty(), "", hint);
    }

    private boolean isProved(ProofObligation obligation) {
        return attempted(obligation).answer().isProved();
    }

    private Attempted attempted(ProofObligation obligation) {
        return attempted.computeIfAbsent(obligation.alternatives().get(0), this::solve);
    }

    private Attempted solve(Sequent sequent) {
        var stored = services.results()
                .of(Answer.class, () -> List.of(sequent, services.options().proving()));
        Optional<Answer> known = stored.find();
        if (known.isPresent()) {
            return new Attempted(known.get(), Duration.ZERO, true, Optional.empty());
        }
        long start = System.nanoTime();
        Outcome outcome = problem.prover().prove(sequent);
        Optional<Certificate> proof =
                outcome instanceof Outcome.Proved proved ? Optional.of(proved.certificate()) : Optional.empty();
        Answer answer = stored.keep(new Answer(proof.isPresent(), outcome.effort()));
        return new Attempted(answer, Duration.ofNanos(System.nanoTime() - start), false, proof);
    }

    private ObligationReport report(ProofObligation obligation) {
        Attempted it = attempted(obligation);
        return new ObligationReport(
                obligation.name(),
                Place.of(claim.where()),
                new Verdict.Proved(scope.constraints()),
                it.answer().effort(),
                it.time(),
                it.isCached());
    }

    private ClaimReport row(Verdict verdict, VerdictScope premises, List<ObligationReport> obligations) {
        return new ClaimReport(
                MajorityClaim.NAME,
                ClaimStatusTable.Kind.MAJORITY.id(),
                Place.of(claim.where()),
                verdict,
                premises,
                obligations);
    }
}
