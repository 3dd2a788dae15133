package dev.earshot.verifier.pipeline.setup;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.SecondSolver;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.LemmaDirectory;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.Optional;

/**
 * What a verifier was made with.
 *
 * @param help what it finds out about termination
 * @param mode what the verification is for; the options add {@link VerificationMode#QUICK}
 * @param last what is tried before a search, under {@code watch}
 * @param archive gets the final proofs, all of which must then be made anew
 */
public record VerificationSetup(
        Options options,
        Progress progress,
        Reader reader,
        ProofStore store,
        Optional<SecondSolver> second,
        InferenceMode inference,
        Optional<LemmaDirectory> lemmas,
        TerminationHelp help,
        VerificationMode mode,
        Optional<LastFindings> last,
        Optional<ProofArchive> archive) {
    /** One for a full verification that does not diagnose. */
    public VerificationSetup(
            Options options,
            Progress progress,
            Reader reader,
            ProofStore store,
            Optional<SecondSolver> second,
            InferenceMode inference,
            Optional<LemmaDirectory> lemmas) {
        this(
                options,
                progress,
                reader,
                store,
                second,
                inference,
                lemmas,
                TerminationHelp.NONE,
                VerificationMode.FULL,
                Optional.empty(),
                Optional.empty());
    }

    /** Whether the verification takes the step. */
    public boolean runs(OptionalStep step) {
        return step.runsIn(mode) && (!options.quick() || step.runsIn(VerificationMode.QUICK));
    }

    /** The setup for a verification within this one, of which the user sees only what it leads to. */
    public VerificationSetup within(VerificationMode inner) {
        return new VerificationSetup(
                options,
                Progress.none(),
                reader,
                store,
                second,
                inference,
                lemmas,
                TerminationHelp.NONE,
                inner,
                last,
                archive);
    }

    /** The same in this mode. */
    public VerificationSetup with(VerificationMode other) {
        return new VerificationSetup(
                options, progress, reader, store, second, inference, lemmas, help, other, last, archive);
    }

    /** The same with this help. */
    public VerificationSetup with(TerminationHelp other) {
        return new VerificationSetup(
                options, progress, reader, store, second, inference, lemmas, other, mode, last, archive);
    }

    /** The same with this store. */
    public VerificationSetup with(ProofStore other) {
        return new VerificationSetup(
                options, progress, reader, other, second, inference, lemmas, help, mode, last, archive);
    }

    /** The same, which tries these findings first, and adds its own. */
    public VerificationSetup with(LastFindings other) {
        return new VerificationSetup(
                options, progress, reader, store, second, inference, lemmas, help, mode, Optional.of(other), archive);
    }

    /** The same with this inference, and these saved lemmas for it. */
    public VerificationSetup with(InferenceMode other, Optional<LemmaDirectory> saved) {
        return new VerificationSetup(options, progress, reader, store, second, other, saved, help, mode, last, archive);
    }

    /** The same with this archive. It has no store, which keeps that an obligation was proved but not how. */
    public VerificationSetup with(ProofArchive proofs) {
        return new VerificationSetup(
                options,
                progress,
                reader,
                ProofStore.none(),
                second,
                inference,
                lemmas,
                help,
                mode,
                last,
                Optional.of(proofs));
    }

    /** Whether the certificate of each proof is needed, so that none may come from a store. */
    public boolean needsCertificates() {
        return second.isPresent() || archive.isPresent();
    }

    /** The setup for the proof of derived good rounds, whose specification has the inferred lemmas already. */
    public VerificationSetup ofDerived() {
        return new VerificationSetup(
                        options,
                        progress,
                        reader,
                        store,
                        Optional.empty(),
                        inference,
                        Optional.empty(),
                        help,
                        mode,
                        Optional.empty(),
                        archive)
                .within(VerificationMode.TRIAL);
    }

    /** New threads for one verification, which the caller closes. */
    public VerificationScheduler scheduler() {
        return new VerificationScheduler(options.threads(), progress::at, new AttemptTrace(progress.attempts()));
    }
}
