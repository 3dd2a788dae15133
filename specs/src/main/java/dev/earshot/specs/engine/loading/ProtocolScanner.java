package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Finds the subclasses of {@link RoundProcess} in folders and jars. It runs none of their code. */
public final class ProtocolScanner {
    private static final String SUFFIX = ".class";

    /** Whether a class can be verified by its name alone. */
    public enum Kind {
        /** It is concrete and has claims. */
        PROTOCOL,
        /** Only its subclasses can be verified. */
        ABSTRACT,
        /** It is anonymous, local or inner. */
        NOT_STATIC,
        /** No {@link SpecificationLookup specification} belongs to it. */
        WITHOUT_CLAIMS,
        /** It cannot be loaded, and its class file does not rule out that it is a protocol. */
        UNLOADABLE
    }

    /**
     * One class.
     *
     * @param name its binary name
     * @param reason why it is left out; empty for a {@link Kind#PROTOCOL}
     */
    public record Found(String name, Kind kind, String reason) {}

    private ProtocolScanner() {}

    /**
     * The process classes in the places, in alphabetical order.
     *
     * @param loader loads them and all that they use
     * @param wanted chooses by binary name, before a class is looked at
     * @throws UncheckedIOException if a place cannot be read
     */
    public static List<Found> in(List<Path> places, ClassLoader loader, Predicate<String> wanted) {
        Set<String> names = new TreeSet<>();
        Set<Path> seen = new HashSet<>();
        for (Path place : places) {
            files(place, seen).stream()
                    .filter(file -> file.endsWith(SUFFIX) && !file.endsWith("-info" + SUFFIX))
                    .filter(file -> !file.startsWith("META-INF/"))
                    .map(file ->
                            file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'))
                    .filter(wanted)
                    .forEach(names::add);
        }
        return names.stream().flatMap(name -> classify(name, loader).stream()).toList();
    }

    /** Whether a binary name ends in this simple name, in upper or lower case. */
    public static boolean hasSimpleName(String name, String simpleName) {
        return simpleName(name).equalsIgnoreCase(simpleName);
    }

    /** A binary name without its package and its enclosing classes. */
    public static String simpleName(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    private static Optional<Found> classify(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            return RoundProcess.class.isAssignableFrom(type) ? Optional.of(classify(type)) : Optional.empty();
        } catch (ClassNotFoundException | LinkageError | SecurityException e) {
            return mayBeProcess(name, loader)
                    ? Optional.of(new Found(
                            name,
                            Kind.UNLOADABLE,
                            "it cannot be loaded: "
                                    + LinkageErrorAdvice.explain("it", e).orElse(e.toString())))
                    : Optional.empty();
        }
    }

    private static Found classify(Class<?> type) {
        String name = type.getName();
        if (Modifier.isAbstract(type.getModifiers())) {
            return new Found(name, Kind.ABSTRACT, "it is abstract");
        }
        // one with claims of its own is refused by whoever verifies it
        if (type.getEnclosingClass() != null
                && SpecificationLookup.nestedIn(type).isEmpty()
                && !(type.isMemberClass() && Modifier.isStatic(type.getModifiers()))) {
            return new Found(
                    name,
                    Kind.NOT_STATIC,
                    "it is an anonymous, local or inner class, which only the code around it can construct");
        }
        return hasClaims(type)
                ? new Found(name, Kind.PROTOCOL, "")
                : new Found(
                        name,
                        Kind.WITHOUT_CLAIMS,
                        "it has no claims: no Specification is nested in it, in a superclass or in an interface");
    }

    private static boolean hasClaims(Class<?> type) {
        try {
            return SpecificationLookup.of(type).isPresent();
        } catch (ProtocolException ambiguous) {
            // whoever verifies it gets this error
            return true;
        }
    }

    /** Follows the superclasses through the class files, for a class that this JVM refuses. */
    private static boolean mayBeProcess(String name, ClassLoader loader) {
        Set<String> seen = new HashSet<>();
        String current = name;
        while (seen.add(current) && !current.equals(RoundProcess.class.getName())) {
            String file = ClassPathLoader.fileOf(current);
            if (ClassLoader.getPlatformClassLoader().getResource(file) != null) {
                return false;
            }
            try (InputStream in = loader.getResourceAsStream(file)) {
                if (in == null) {
                    return true;
                }
                current = ConstantPool.of(in.readAllBytes()).superclass().replace('/', '.');
            } catch (IOException e) {
                return true;
            }
        }
        return true;
    }

    /** The files of a folder or jar, with slashes. */
    private static List<String> files(Path place, Set<Path> seen) {
        if (!seen.add(place.toAbsolutePath().normalize())) {
            return List.of();
        }
        try {
            return Files.isDirectory(place) ? inFolder(place) : inJar(place, seen);
        } catch (IOException e) {
            throw new UncheckedIOException(place + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** With the files of the places that its manifest adds to the class path. */
    private static List<String> inJar(Path file, Set<Path> seen) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            List<String> files =
                    new ArrayList<>(jar.stream().map(JarEntry::getName).toList());
            addedBy(file).stream().filter(Files::isReadable).forEach(place -> files.addAll(files(place, seen)));
            return files;
        } catch (ZipException e) {
            throw new IOException("it is neither a folder nor a jar", e);
        }
    }

    /**
     * The folders and jars that the manifest of a jar adds to the class path, whether they exist or not.
     *
     * @throws IOException if the file is no jar
     */
    public static List<Path> addedBy(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            String more = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return Stream.of(more == null ? new String[0] : more.strip().split("\\s+"))
                    .flatMap(entry -> beside(file, entry).stream())
                    .toList();
        }
    }

    /** Empty for an entry that loaders ignore, too. */
    private static Optional<Path> beside(Path jar, String entry) {
        try {
            URI address = jar.toUri().resolve(entry);
            return entry.isEmpty() || !"file".equals(address.getScheme())
                    ? Optional.empty()
                    : Optional.of(Path.of(address));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static List<String> inFolder(Path root) throws IOException {
        List<String> files = new ArrayList<>();
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                // no package has a dot in a part of its name
                return !folder.equals(root) && folder.getFileName().toString().contains(".")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(root.relativize(file).toString().replace('\\', '/'));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException problem) {
                // no class can be loaded from there
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
