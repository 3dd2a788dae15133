package dev.earshot.verifier.store;

import java.util.Optional;
import java.util.function.Predicate;

/** Stores with a planted fault. */
public final class ForgetfulStores {
    private ForgetfulStores() {}

    /** One in memory, whose keys leave out these inputs. */
    public static ProofStore ignoring(Predicate<Object> inputs) {
        return new ProofStore(Optional.empty(), ProofStore.MAX_MEMORY_CHARS, inputs);
    }
}
