package dev.earshot.verifier.prove.cache;

import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.KeptText;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads and plants the files in which a store keeps proofs. */
public final class KeptProofs {
    private KeptProofs() {}

    /** The key of the obligation's proof. */
    public static String key(ProofStore store, ProofObligation obligation, Settings settings) {
        return new TaskResultCache(store, () -> false)
                .ofProof(obligation, settings, Patience.WHOLE)
                .key()
                .orElseThrow();
    }

    /** The effort of the proof in the file, if it has one. */
    public static OptionalLong effort(Path file) {
        return KeptText.read(file).flatMap(text -> RecordCodec.read(TaskResultCache.Proof.class, text)).stream()
                .mapToLong(TaskResultCache.Proof::effort)
                .findFirst();
    }

    public static void plant(Path file) {
        KeptText.keep(file, RecordCodec.write(new TaskResultCache.Proof(1, 0, false, false)));
    }
}
