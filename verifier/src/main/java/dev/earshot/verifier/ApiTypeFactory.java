package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Certificate;
import dev.earshot.verifier.smt.ProofEvidence;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.transition.CodePlace;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Makes this package's types for the {@link VerificationBackend}, in ways that are no part of the API.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ApiTypeFactory {
    private ApiTypeFactory() {}

    /** The settings for the solver's searches for runs and for cases of the validation. */
    public static Settings searching(Options options) {
        return options.searching();
    }

    /** What a reader should know of a validation. */
    public static List<String> notes(Report.Validation validation) {
        return validation.notes();
    }

    /** What lies within both. */
    public static Verdict.Held meet(Verdict.Held one, Verdict.Held other) {
        return one.meet(other);
    }

    /** The error that a run breaks a proved claim. */
    public static Disagreement disagreement(Protocol<?> protocol, String claim, Trace run) {
        return new Disagreement(protocol, claim, run);
    }

    /** A place in the code of the protocol with this class. */
    public static Place place(String className, CodePlace where) {
        String home = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (where.packageName() == null || where.packageName().equals(home)) {
            return new Place(className, where.file(), where.line());
        }
        // code of another package: a base class, a helper, or a claim of the library
        String type = where.file().replaceFirst("\\.[^.]*$", "");
        return new Place(
                where.packageName().isEmpty() ? type : where.packageName() + "." + type, where.file(), where.line());
    }

    /** What a second solver says of these proofs. */
    public static SecondOpinion opinion(
            Workers workers, SecondSolver solver, Prover prover, Map<ProofObligation, Certificate> proofs) {
        List<SecondOpinion> opinions = workers.all(
                List.copyOf(proofs.entrySet()),
                proof -> "second solver: " + proof.getKey().name(),
                proof -> opinion(solver, prover, proof.getKey(), proof.getValue()));
        return SecondOpinion.joined(solver.name(), opinions);
    }

    private static SecondOpinion opinion(
            SecondSolver solver, Prover prover, ProofObligation obligation, Certificate certificate) {
        try {
            return SecondOpinion.of(solver, obligation.name(), ProofEvidence.of(prover, certificate));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the verification was interrupted", e);
        }
    }
}
