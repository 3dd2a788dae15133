package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.CrashClaim;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.search.CrashRuns;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.pipeline.liveness.LivenessCheck;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.VerdictScope;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Derives the provisional verdicts on the claims of {@link GoodPhases#tolerates}. Such a claim is proved if its termination
 * is, and every set of live processes that it allows meets the good rounds at some turn of the coordinators. Runs of small
 * groups cross-check that.
 *
 * @param <P> the processes
 */
@NullMarked
final class CrashVerdicts<P extends RoundProcess<?, ?>> {
    /** The largest group of the cross-check, in which a bound of n/4 allows a crash. */
    private static final int LARGEST = 5;

    /** What the store keeps. */
    private record Answer(LivenessCheck.Tolerated found, long effort) {}

    private final ProofProblem<P> problem;
    private final VerificationServices services;

    CrashVerdicts(ProofProblem<P> problem, VerificationServices services) {
        this.problem = problem;
        this.services = services;
    }

    /** These claims, and the terminations that those on crashes rest on. */
    static Set<String> withTerminations(Protocol<?> protocol, Set<String> asked) {
        Set<String> all = new LinkedHashSet<>(asked);
        protocol.spec().crashClaims().stream()
                .filter(claim -> asked.contains(claim.name()))
                .forEach(claim -> all.add(claim.termination()));
        return all;
    }

    /**
     * A row for each such claim that is asked for.
     *
     * @param verdicts the provisional verdicts on the other claims
     * @param asked empty for all
     * @throws AssertionError if a run contradicts a proof
     */
    List<ClaimReport> of(List<ClaimReport> verdicts, Set<String> asked) {
        return problem.protocol().spec().crashClaims().stream()
                .filter(claim -> asked.isEmpty() || asked.contains(claim.name()))
                .map(claim -> of(
                        claim,
                        verdicts.stream()
                                .filter(it -> it.name().equals(claim.termination()))
                                .findFirst()))
                .toList();
    }

    private ClaimReport of(CrashClaim claim, Optional<ClaimReport> termination) {
        Verdict ofTermination = termination.map(ClaimReport::verdict).orElse(null);
        if (termination.isEmpty() || !(ofTermination instanceof Verdict.Proved proved)) {
            Verdict open = new Verdict.Given(List.of(claim.termination()), ofTermination instanceof Verdict.Refuted);
            return row(claim, open, VerdictScope.NONE, List.of());
        }
        long start = System.nanoTime();
        Settings settings = LivenessCheck.limited(services.options().proving());
        var stored = services.results()
                .of(
                        Answer.class,
                        () -> List.of(
                                problem.system(),
                                claim.name(),
                                problem.protocol().spec().synchrony(),
                                settings));
        Optional<Answer> known = stored.find();
        Answer answer = known.orElseGet(() -> stored.keep(solve(claim, settings)));
        if (!answer.found().isProved()) {
            String hint = "the bound must hold also for the smallest n; claim what they tolerate, or let the algorithm"
                    + " decide in good rounds that ask for less";
            return row(
                    claim,
                    new Verdict.Unknown(answer.found().tolerated(), Optional.empty(), "", hint),
                    VerdictScope.NONE,
                    List.of());
        }
        crossCheck(claim);
        List<Premise> premises = new ArrayList<>(termination.get().scope().premises());
        premises.removeIf(premise -> premise.kind() == Premise.Kind.GOOD_ROUND);
        answer.found().premises().forEach(text -> premises.add(new Premise(Premise.Kind.ASSUMPTION, text)));
        Report.ObligationReport obligation = new Report.ObligationReport(
                "the live processes meet the good rounds",
                Place.of(claim.where()),
                proved,
                answer.effort(),
                Duration.ofNanos(System.nanoTime() - start),
                known.isPresent());
        return row(claim, proved, new VerdictScope(premises), List.of(obligation));
    }

    private Answer solve(CrashClaim claim, Settings settings) {
        GoodRoundChain chain = problem.system().terminations().stream()
                .filter(it -> it.name().equals(claim.termination()))
                .findFirst()
                .orElseThrow();
        AtomicLong effort = new AtomicLong();
        Prover prover = services.scheduler().prover(settings, Attempt.Stage.LIVENESS, effort::addAndGet);
        LivenessCheck check = new LivenessCheck(
                problem.system(), List.of(), problem.protocol().spec().synchrony());
        LivenessCheck.Tolerated found = check.tolerates(chain, claim, prover);
        return new Answer(found, effort.get());
    }

    private void crossCheck(CrashClaim claim) {
        for (int n = 2; n <= LARGEST; n++) {
            for (Protocol<P> instance : problem.instances().among(n)) {
                GoodPhases<P> phases = instance.spec().terminations().stream()
                        .filter(it -> it.name().equals(claim.termination()))
                        .findFirst()
                        .orElseThrow();
                Optional<Trace> run = instance.inputs().isKnown()
                        ? CrashRuns.missingGoal(
                                instance, phases, n, claim.bound().most(n, instance.parameters()))
                        : Optional.empty();
                if (run.isPresent()) {
                    throw new AssertionError("\"" + claim.name() + "\" is proved, but this run misses its goal:\n"
                            + run.get().table());
                }
            }
        }
    }

    private static ClaimReport row(
            CrashClaim claim, Verdict verdict, VerdictScope scope, List<Report.ObligationReport> obligations) {
        return new ClaimReport(
                claim.name(),
                ClaimStatusTable.Kind.TOLERANCE.id(),
                Place.of(claim.where()),
                verdict,
                scope,
                obligations);
    }
}
