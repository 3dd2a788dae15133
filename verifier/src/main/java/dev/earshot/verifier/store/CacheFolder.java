package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The one rule that places a user's caches. They are in the folder {@code earshot} of the first of these:
 *
 * <ol>
 *   <li>{@code $XDG_CACHE_HOME};
 *   <li>{@code $HOME/.cache}, unless that is another user's, as under {@code sudo};
 *   <li>{@code .cache} in the home of the user's account.
 * </ol>
 *
 * <p>Only absolute paths count. The launcher's {@code start.sh} has the same rule for the class archive.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class CacheFolder {
    private static final String RESULTS = "results";
    private static final String OF_USER = "user";
    private static final String OWN = "earshot";
    private static final String IN_HOME = ".cache";

    /** On Linux it belongs to the user, who in a container may have no name. */
    private static final Path THIS_PROCESS = Path.of("/proc/self");

    private CacheFolder() {}

    /** The folder, which need not exist; empty for a user without a home. Nothing is written. */
    public static Optional<Path> of(Map<String, String> environment) {
        return of(environment, System.getProperty("user.home", ""));
    }

    /**
     * The store that the system property {@code earshot.cache} names: none if the setting is empty, that of the command
     * line if it is {@code user}, and otherwise the one in that folder.
     */
    public static ProofStore store(String setting, Map<String, String> environment) {
        Optional<Path> folder = setting.equals(OF_USER)
                ? of(environment).map(caches -> caches.resolve(RESULTS))
                : Optional.of(setting).filter(it -> !it.isEmpty()).map(Path::of);
        return folder.map(ProofStore::in).orElseGet(ProofStore::none);
    }

    static Optional<Path> of(Map<String, String> environment, String accountHome) {
        return absolute(environment.getOrDefault("XDG_CACHE_HOME", ""))
                .map(caches -> caches.resolve(OWN))
                .or(() -> inHome(environment.getOrDefault("HOME", "")).filter(CacheFolder::isOfNoOtherUser))
                .or(() -> inHome(accountHome));
    }

    private static Optional<Path> inHome(String home) {
        return absolute(home).map(it -> it.resolve(IN_HOME).resolve(OWN));
    }

    private static Optional<Path> absolute(String path) {
        try {
            return Optional.of(Path.of(path)).filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Whether the folder, or else the nearest one above it, belongs to this user or to root. Never on Windows. */
    private static boolean isOfNoOtherUser(Path folder) {
        Path existing = folder;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            UserPrincipal owner = Files.getOwner(existing);
            return (int) Files.getAttribute(existing, "unix:uid") == 0
                    || owner.getName().equals(System.getProperty("user.name"))
                    || owner.equals(Files.getOwner(THIS_PROCESS));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
