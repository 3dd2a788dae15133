package dev.earshot.maven;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.engine.loading.ProtocolScanner.Found;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.verifier.bytecode.constructors.UnprovedConstructors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
        try (ClassPathLoader loader = loader(classPath)) {
            return ProtocolScanner.in(List.of(classes), loader, name -> true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A message for each public constructor of these protocols that their proofs do not cover. */
    static List<String> unprovedConstructors(List<String> names, List<String> classPath) {
        List<String> messages = new ArrayList<>();
        try (ClassPathLoader loader = loader(classPath)) {
            for (String name : names) {
                messages.addAll(UnprovedConstructors.of(Class.forName(name, false, loader)));
            }
            return messages;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a class was removed while it was verified", e);
        }
    }

    /**
     * The class path without the jars that none of these protocols uses. It stays whole if a name is not that of a class.
     */
    static List<String> usedPlaces(List<String> names, List<String> classPath) {
        Set<Path> used = new HashSet<>();
        try (ClassPathLoader loader = loader(classPath)) {
            for (String name : names) {
                CodeIdentity.places(Class.forName(name, false, loader)).forEach(place -> used.add(absolute(place)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException | LinkageError e) {
            return classPath;
        }
        return classPath.stream()
                .filter(place -> Files.isDirectory(Path.of(place)) || used.contains(absolute(Path.of(place))))
                .toList();
    }

    private static Path absolute(Path place) {
        return place.toAbsolutePath().normalize();
    }

    private static ClassPathLoader loader(List<String> classPath) {
        URL[] places =
                classPath.stream().map(Path::of).map(ClassPathLoader::url).toArray(URL[]::new);
        return new ClassPathLoader("project", places, RoundProcess.class.getClassLoader());
    }
}
