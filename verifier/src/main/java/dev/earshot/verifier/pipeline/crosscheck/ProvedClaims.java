package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.results.OutputChangeSearch;
import dev.earshot.verifier.prove.obligation.results.ToldRunSearch;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The claims whose proofs are cross-checked. Every proof about runs rests on definedness, so a run that watches only
 * these has no excuse: whatever goes wrong in it contradicts a proof.
 *
 * @param names sorted; those that the specification does not have are ignored
 */
@NullMarked
public record ProvedClaims(List<String> names, Extent extent) {
    /** How much is proved. */
    public enum Extent {
        /** No claim is proved. */
        NOTHING,
        /** The code may throw, so only claims about its assumptions are proved. No run can break these. */
        ASSUMPTIONS,
        /** No operation fails, and the named claims hold in every run. */
        RUNS
    }

    static ProvedClaims of(Collection<String> names) {
        return new ProvedClaims(names.stream().sorted().distinct().toList(), Extent.RUNS);
    }

    /** All claims of the system if it has obligations and all are proved. That is known before the verdicts are. */
    public static Optional<ProvedClaims> all(RoundSystem system, ObligationDecisions decisions) {
        return decisions.areProved() && !decisions.byObligation().isEmpty()
                ? Optional.of(all(system))
                : Optional.empty();
    }

    /** All claims of the system. */
    public static ProvedClaims all(RoundSystem system) {
        return of(Stream.concat(
                        system.claims().stream().map(GuidedClaim::name),
                        system.terminations().stream().map(GoodRoundChain::name))
                .toList());
    }

    /** The claims to cross-check, given the provisional verdicts that follow from the decisions. */
    public static ProvedClaims of(RoundSystem system, ObligationDecisions decisions, List<ClaimReport> verdicts) {
        List<String> proved = verdicts.stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Proved)
                .map(ClaimReport::name)
                .toList();
        if (proved.isEmpty()) {
            return new ProvedClaims(List.of(), Extent.NOTHING);
        }
        boolean mayThrow = verdicts.stream()
                        .anyMatch(
                                claim -> claim.name().equals(Obligations.DEFINEDNESS) && !proved.contains(claim.name()))
                && !decisions.areProved(ProofObligation::isFoundation);
        return mayThrow
                ? new ProvedClaims(List.of(), Extent.ASSUMPTIONS)
                : all(system, decisions).orElseGet(() -> of(proved));
    }

    /** Why there is nothing to check; empty if a claim is proved and the verification goes on. */
    Optional<String> obstacle(VerificationScheduler scheduler) {
        if (scheduler.isCancelled()) {
            return Optional.of("the verification is cancelled");
        }
        return extent == Extent.NOTHING ? Optional.of("no claim is proved") : Optional.empty();
    }

    /** Why the claims are not tried on runs; empty if they are. */
    Optional<String> obstacleToRuns(VerificationScheduler scheduler) {
        return extent == Extent.ASSUMPTIONS ? Optional.of("no claim about runs is proved") : obstacle(scheduler);
    }

    private static Stream<String> stated(Spec<?> spec) {
        return Stream.concat(
                spec.claims().stream().map(Spec.Claim::name),
                spec.terminations().stream().map(GoodPhases::name));
    }

    /** The names to ask the explorer for. */
    String[] asked(Protocol<?> instance) {
        return Stream.concat(
                        Stream.of(Violation.DEFINEDNESS),
                        stated(instance.spec()).filter(names::contains))
                .toArray(String[]::new);
    }

    /** The protocol without its other claims, which would end a run early if they are false. */
    <P extends RoundProcess<?, ?>> Protocol<P> alone(Protocol<P> instance) {
        List<String> others =
                stated(instance.spec()).filter(name -> !names.contains(name)).toList();
        return others.isEmpty()
                ? instance
                : instance.withClaims(spec -> spec.include(instance.spec(), name -> !others.contains(name)));
    }

    /** A search for told results that break claims, on runs that watch only these. */
    public <P extends RoundProcess<?, ?>> ToldRunSearch<P> toldRuns(
            ProofProblem<P> problem, VerificationServices services) {
        AllowedGroups<P> groups = AllowedGroups.of(problem, services);
        return new ToldRunSearch<>(
                n -> groups.varied(n).stream().findFirst().map(this::alone),
                services.options().validationSeed(),
                services.scheduler()::isCancelled);
    }

    /** A run in which an output changes, in words, if one is found. */
    public <P extends RoundProcess<?, ?>> Optional<String> outputChange(
            ProofProblem<P> problem, VerificationServices services) {
        AllowedGroups<P> groups = AllowedGroups.of(problem, services);
        return OutputChangeSearch.find(
                n -> groups.varied(n).stream().findFirst(),
                services.options().validationSeed(),
                services.scheduler()::isCancelled);
    }

    /** Throws the disagreement between a proof and this run, which breaks one of the claims or a step of one. */
    void contradict(Protocol<?> instance, Trace run) {
        String broken = run.violation().orElseThrow().claim();
        String claim = instance.spec().terminations().stream()
                .filter(phases ->
                        phases.links().stream().anyMatch(link -> broken.equals(phases.name() + ": " + link.reached())))
                .map(GoodPhases::name)
                .findFirst()
                .orElse(broken.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : broken);
        throw new Disagreement(instance, claim, run);
    }

    /** Makes runs. What is proved must run, so a refusal that the runs do not catch ends the verification. */
    static <T> T running(Protocol<?> instance, int n, Supplier<T> runs) {
        try {
            return runs.get();
        } catch (ProtocolException e) {
            throw new ProtocolException(
                    instance.name() + " is not proved, since a run with " + AllowedGroups.name(n, instance)
                            + " ends in an error: " + e.getMessage(),
                    e);
        }
    }
}
