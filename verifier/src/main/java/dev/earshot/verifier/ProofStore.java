package dev.earshot.verifier;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Obligations that were proved before, in a folder.
 *
 * @deprecated use {@link dev.earshot.verifier.store.ProofStore}
 */
@Deprecated(since = "0.2.0")
@NullMarked
public final class ProofStore {
    private final dev.earshot.verifier.store.ProofStore current;

    private ProofStore(dev.earshot.verifier.store.ProofStore current) {
        this.current = current;
    }

    /** Proofs are kept in the folder, which is made when it is needed. */
    public static ProofStore in(Path folder) {
        return new ProofStore(dev.earshot.verifier.store.ProofStore.in(folder));
    }

    /** Nothing is kept. */
    public static ProofStore none() {
        return new ProofStore(dev.earshot.verifier.store.ProofStore.none());
    }

    dev.earshot.verifier.store.ProofStore current() {
        return current;
    }
}
