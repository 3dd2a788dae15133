package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.infer.auxiliary.AuxiliaryInvariants;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.composition.ComposedSystem;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.proof.ClaimKind;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The transition system that a verification works on, and where it comes from.
 *
 * @param subject the protocol, and what was read of it
 * @param closingRules the {@code enough} of each round that has one
 * @param composition the system with all its claims, and what is proved of its parts if it is a sequence
 * @param selected the system with the claims that were asked for
 * @param leftOut the verdicts on those of its claims that are refuted and {@linkplain LeftOutClaims left out}
 * @param system what is to be proved: the other claims, and auxiliary invariants
 * @param <P> the processes
 */
public record ProofModel<P extends RoundProcess<?, ?>>(
        ReadProtocol<P> subject,
        List<ClosingRule> closingRules,
        ComposedSystem composition,
        RoundSystem selected,
        List<ClaimReport> leftOut,
        RoundSystem system) {
    /**
     * The model for these claims, or for all if none is named.
     *
     * @param verifier verifies a part of a sequence on its own
     */
    public static <P extends RoundProcess<?, ?>> ProofModel<P> of(
            ReadProtocol<P> subject,
            List<ClosingRule> closingRules,
            Set<String> asked,
            Function<Protocol<?>, Report> verifier) {
        ComposedSystem composition = ComposedSystem.of(subject.protocol(), subject.reading(), verifier);
        RoundSystem whole = composition.system();
        RoundSystem selected = asked.isEmpty() ? whole : whole.withClaims(asked);
        RoundSystem system = withAuxiliaryInvariants(subject, selected);
        // two proved parts have had all random cases on the same code; the solver still makes one for each missed
        // branch
        boolean isValidatedInParts = system.settled().size() >= 2;
        return new ProofModel<>(
                isValidatedInParts ? subject.withFewerCases() : subject,
                List.copyOf(closingRules),
                composition,
                selected,
                List.of(),
                system);
    }

    /** The model without these claims too. The auxiliary invariants are chosen again, since they may have rested on them. */
    ProofModel<P> without(List<ClaimReport> refuted) {
        List<ClaimReport> all =
                Stream.concat(leftOut.stream(), refuted.stream()).toList();
        List<String> names = all.stream().map(ClaimReport::name).toList();
        RoundSystem rest = selected.claiming(
                selected.claims().stream()
                        .filter(claim -> !names.contains(claim.name()))
                        .toList(),
                selected.terminations().stream()
                        .filter(chain -> !names.contains(chain.name()))
                        .toList());
        return new ProofModel<>(
                subject, closingRules, composition, selected, all, withAuxiliaryInvariants(subject, rest));
    }

    private static RoundSystem withAuxiliaryInvariants(ReadProtocol<?> subject, RoundSystem stated) {
        AuxiliaryInvariants guessed =
                AuxiliaryInvariants.of(subject.services().setup().reader(), subject.protocol(), stated);
        Settings proving = subject.options().proving();
        return guessed.added(
                subject.results(),
                proving,
                () -> subject.scheduler().prover(proving, Attempt.Stage.AUXILIARY_INVARIANTS));
    }

    /** Whether invariants or lemmas are among the claims that are left out. */
    boolean lacksInvariants() {
        return leftOut.stream().anyMatch(claim -> !claim.kind().equals(ClaimKind.TERMINATION.id()));
    }

    /** Generates the obligations of the system. */
    public ProofProblem<P> withObligations() {
        return subject.problemOf(system);
    }
}
