package dev.earshot.cli.shard;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The algorithm that made stored runs, if it is here. Their figures need no class. But they say nothing about the
 * claims of another class, so without their own the answer is undecided.
 *
 * @param obstacle why it is not here
 * @param isChanged whether another class is here in its place
 */
public record StoredAlgorithm(Optional<Protocol<?>> protocol, String obstacle, boolean isChanged) {
    /**
     * Loads the algorithm that is here, and compares it.
     *
     * @param isUpgraded whether another Earshot made the runs, whose catalogue may have had other class files
     * @param storedHash gives the hash that the runs have of an algorithm; empty if they have none
     */
    public static StoredAlgorithm find(
            Supplier<Protocol<?>> loader, boolean isUpgraded, Function<Protocol<?>, String> storedHash) {
        try {
            Protocol<?> here = loader.get();
            String stored = storedHash.apply(here);
            return stored.equals(here.identity()) || (isUpgraded && differsOnlyInCatalogue(here, stored))
                    ? new StoredAlgorithm(Optional.of(here), "", false)
                    : new StoredAlgorithm(Optional.empty(), "the classes that are here have another hash", true);
        } catch (InputException | CompilationException | ProtocolException e) {
            return new StoredAlgorithm(Optional.empty(), String.valueOf(e.getMessage()), false);
        }
    }

    private static boolean differsOnlyInCatalogue(Protocol<?> here, String storedHash) {
        return ClassOrigin.isOfCatalogue(here.type()) || storedHash.equals(here.identityWith(FormerCatalogue.files()));
    }

    /** The same for the one algorithm of the shards of {@code simulate} or {@code sample}. */
    public static StoredAlgorithm of(ShardSet shards, boolean isUpgraded, Supplier<Protocol<?>> loader) {
        return find(
                loader,
                isUpgraded,
                here -> shards.study().contents().getOrDefault(here.type().getName(), ""));
    }

    /** What the runs leave open, if the algorithm of this name is not here. */
    public Optional<String> lacking(String name) {
        return protocol.isPresent()
                ? Optional.empty()
                : Optional.of("the claims of " + name + " cannot be judged without the classes that made the runs: "
                        + obstacle);
    }
}
