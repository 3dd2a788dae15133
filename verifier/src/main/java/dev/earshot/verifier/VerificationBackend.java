package dev.earshot.verifier;

import dev.earshot.specs.Pid;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The work behind a {@link Verifier}. It is a service, so that this package does not depend on the one that implements
 * it with this package's types. To see how a verdict is made, read {@code VerificationPipeline} and {@code ProofGate}
 * in the package {@code pipeline}.
 *
 * @hidden
 */
@Internal
@NullMarked
public interface VerificationBackend {
    /**
     * What a verifier was made with.
     *
     * @param diagnoses whether it finds out of a refuted termination whether more good rounds would help
     * @hidden
     */
    record Setup(
            Options options,
            Progress progress,
            Reader reader,
            ProofStore store,
            Optional<SecondSolver> second,
            InferenceMode inference,
            Optional<LemmaDirectory> lemmas,
            boolean diagnoses) {
        /** One that does not diagnose. */
        public Setup(
                Options options,
                Progress progress,
                Reader reader,
                ProofStore store,
                Optional<SecondSolver> second,
                InferenceMode inference,
                Optional<LemmaDirectory> lemmas) {
            this(options, progress, reader, store, second, inference, lemmas, false);
        }

        /** The setup for a verification within this one, of which the user sees only what it leads to. */
        public Setup silent() {
            return new Setup(options, Progress.none(), reader, store, second, inference, lemmas);
        }
    }

    /**
     * What becomes of invariants that the specification lacks.
     *
     * @hidden
     */
    enum InferenceMode {
        /** They are not searched, and the stated ones that are not asked for are taken as given. */
        OTHERS_GIVEN,
        /** They are not searched. */
        OFF,
        /** A short search names them in the advice on open claims. */
        SUGGEST,
        /** They are searched, proved and used. */
        PROVE
    }

    /** Verifies these claims, or all if none is named. */
    Report verify(Protocol<?> protocol, Set<String> claims, Setup setup, VerificationScheduler scheduler);

    /** Compares a reading with the running code, and returns what that left open. */
    List<String> validate(Protocol<?> protocol, Reading reading, Setup setup, VerificationScheduler scheduler);

    /** Runs the cross-checks for a proof of all claims that was made elsewhere, and tells whether it may be reported. */
    boolean admitsProofOfAll(Protocol<?> protocol, Setup setup, VerificationScheduler scheduler);

    /** The lines that give a state field, named by its index, its value in the last round of a schedule; if they are found. */
    List<Place> linesOfAssignment(Protocol<?> protocol, Schedule schedule, Pid process, int field);

    /** The implementation in this module. */
    static VerificationBackend load() {
        return ServiceLoader.load(VerificationBackend.class, VerificationBackend.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("META-INF/services/" + VerificationBackend.class.getName()
                        + " is missing; keep that file when you repackage earshot-verifier"));
    }
}
