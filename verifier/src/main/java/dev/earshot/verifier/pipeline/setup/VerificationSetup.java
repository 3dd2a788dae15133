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
 * @param help what it finds out about termination
 */
public record VerificationSetup(
        Options options,
        Progress progress,
        Reader reader,
        ProofStore store,
        Optional<SecondSolver> second,
        InferenceMode inference,
        Optional<LemmaDirectory> lemmas,
        TerminationHelp help) {
    /** One that does not diagnose. */
    public VerificationSetup(
            Options options,
            Progress progress,
            Reader reader,
            ProofStore store,
            Optional<SecondSolver> second,
            InferenceMode inference,
            Optional<LemmaDirectory> lemmas) {
        this(options, progress, reader, store, second, inference, lemmas, TerminationHelp.NONE);
    }

    /** The setup for a verification within this one, of which the user sees only what it leads to. */
    public VerificationSetup silent() {
        return new VerificationSetup(options, Progress.none(), reader, store, second, inference, lemmas);
    }

    /** The same with this help. */
    public VerificationSetup with(TerminationHelp other) {
        return new VerificationSetup(options, progress, reader, store, second, inference, lemmas, other);
    }

    /** The same with this store. */
    public VerificationSetup with(ProofStore other) {
        return new VerificationSetup(options, progress, reader, other, second, inference, lemmas, help);
    }

    /** The setup for the proof of derived good rounds, whose specification has the inferred lemmas already. */
    public VerificationSetup ofDerived() {
        return new VerificationSetup(
                options, Progress.none(), reader, store, Optional.empty(), inference, Optional.empty());
    }

    /** New threads for one verification, which the caller closes. */
    public VerificationScheduler scheduler() {
        return new VerificationScheduler(options.threads(), progress::at, new AttemptTrace(progress.attempts()));
    }
}
