package dev.earshot.cli.sources;

import dev.earshot.specs.engine.loading.ProtocolScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Follows the {@code Class-Path} in the manifests of jars, as a class loader does. */
public final class ManifestClassPath {
    private ManifestClassPath() {}

    /** The places and those that their manifests add, as absolute paths, whether they exist or not. */
    public static Set<Path> of(List<Path> places) {
        Set<Path> reached = new LinkedHashSet<>();
        places.forEach(place -> reach(place, reached));
        return reached;
    }

    private static void reach(Path place, Set<Path> reached) {
        if (reached.add(place.toAbsolutePath().normalize()) && Files.isRegularFile(place)) {
            try {
                ProtocolScanner.addedBy(place).forEach(added -> reach(added, reached));
            } catch (IOException e) {
                // it is no jar, or a build is still writing it
                return;
            }
        }
    }
}
