package dev.earshot.maven;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.loading.ProtocolScanner;
import dev.earshot.specs.loading.ProtocolScanner.Found;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The protocols among compiled classes. */
final class ProtocolClasses {
    private ProtocolClasses() {}

    /**
     * The process classes in the folder, in alphabetical order.
     *
     * @param classPath folders and jars with all that they use
     */
    static List<Found> in(Path classes, List<String> classPath) {
        if (!Files.isDirectory(classes)) {
            return List.of();
        }
        URL[] places =
                classPath.stream().map(Path::of).map(ClassPathLoader::url).toArray(URL[]::new);
        try (ClassPathLoader loader = new ClassPathLoader("project", places, RoundProcess.class.getClassLoader())) {
            return ProtocolScanner.in(List.of(classes), loader, name -> true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
