package dev.earshot.verifier.pipeline.setup;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.Optional;

/**
 * What a verifier was made with.
 *
 * @param diagnoses whether it finds out of a refuted termination whether more good rounds would help
 */
public record VerificationSetup(
        Options options,
        Progress progress,
        Reader reader,
        ProofStore store,
        Optional<SecondSolver> second,
        InferenceMode inference,
        Optional<LemmaDirectory> lemmas,
        boolean diagnoses) {
    /** One that does not diagnose. */
    public VerificationSetup(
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
    public VerificationSetup silent() {
        return new VerificationSetup(options, Progress.none(), reader, store, second, inference, lemmas);
    }

    /** New threads for one verification, which the caller closes. */
    public VerificationScheduler scheduler() {
        return new VerificationScheduler(options.threads(), progress::at, new AttemptTrace(progress.attempts()));
    }
}
