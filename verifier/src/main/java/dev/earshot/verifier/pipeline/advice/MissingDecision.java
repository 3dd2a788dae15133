package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Tells an author that no process can ever decide, which makes all claims about decisions true. */
final class MissingDecision {
    private static final int PHASES = 4;

    record Finding(boolean isNeverReached) {}

    private MissingDecision() {}

    /** The note, if that follows from the invariants. One run spares nearly every algorithm the solver. */
    static Optional<String> note(ProofProblem<?> problem, VerificationServices services, OutputReading output) {
        if (output.deciding().isEmpty()
                || decidesWithoutLoss(
                        problem.protocol(), problem.session().groups().least())) {
            return Optional.empty();
        }
        List<GuidedClaim.At> someDecided = IntStream.range(0, output.present().size())
                .mapToObj(round -> new GuidedClaim.At(
                        round,
                        Terms.exists(List.of(output.process()), output.present().get(round)),
                        List.of()))
                .toList();
        GuidedClaim decision = new GuidedClaim(
                GuidedClaim.Kind.REACHABLE,
                "a decision",
                problem.system().rounds().get(0).where(),
                someDecided);
        ProofAdviser adviser = new ProofAdviser(
                problem.protocol(),
                problem.session(),
                services.options().proving(),
                Set.of(),
                () -> InvariantSuggestions.ProvedSuggestions.NONE);
        Finding finding = services.results()
                .of(
                        Finding.class,
                        () -> List.of(
                                problem.system(), decision, services.options().proving()))
                .orElse(() -> new Finding(adviser.isNeverReached(decision)));
        return finding.isNeverReached()
                ? Optional.of(
                        "no process ever decides, so the claims about decisions say nothing; check that rounds() lists the round that decides, and that its condition can hold")
                : Optional.empty();
    }

    private static boolean decidesWithoutLoss(Protocol<?> protocol, int least) {
        int n = IntStream.range(least, least + 32)
                .filter(size -> protocol.brokenConstraint(size).isEmpty())
                .findFirst()
                .orElse(least);
        try {
            Lockstep<?> run = Lockstep.start(protocol, protocol.someInputs(n));
            while (run.round() < PHASES * protocol.rounds().size()) {
                run.step(HeardOfSets.complete(n));
                if (IntStream.range(0, n).anyMatch(p -> run.output(Pid.of(p)).isPresent())) {
                    return true;
                }
            }
            return false;
        } catch (StepException | ProtocolException | IllegalArgumentException noSuchRun) {
            return false;
        }
    }
}
