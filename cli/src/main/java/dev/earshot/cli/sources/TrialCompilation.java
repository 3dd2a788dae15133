package dev.earshot.cli.sources;

import dev.earshot.specs.engine.plumbing.FolderTree;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compiles sources as a project's build would, to compare the result with its classes. It runs none of their code, and no
 * annotation processor or plugin.
 *
 * @param units the files to compile
 * @param roots where the sources that they use are looked for
 */
record TrialCompilation(Collection<Path> units, Collection<Path> roots, Collection<Path> libraries) {
    /** The offset of the major version in a class file, and its distance from the release of Java. */
    private static final int VERSION_OFFSET = 6;

    private static final int VERSION_OF_RELEASE_0 = 44;

    /**
     * How the classes that the units compile to compare with the files of a class loader, by their resource names.
     *
     * @param different those that the loader lacks, or has with other content
     * @param isComplete whether all required classes were compiled
     */
    record Result(Set<String> equal, Set<String> different, boolean isComplete) {
        boolean areAllEqual() {
            return isComplete && different.isEmpty();
        }

        /** The error for classes that are not all equal. */
        String doubt(Class<?> type) {
            if (different.isEmpty()) {
                return "the sources of " + type.getName()
                        + ", or files beside them that may hold its claims, do not compile"
                        + " here, so its classes may be outdated; put"
                        + " the libraries that they need on --classpath, or let the project's script or the build"
                        + " plugin run the command; to use the classes as they are, copy them to a folder without"
                        + " sources, and run it there";
            }
            return "'" + different.iterator().next()
                    + "' is missing, or is not what the sources compile to, so the classes"
                    + " are outdated or come from another compiler; delete them and compile again with this JDK, or name"
                    + " the algorithm's source file without them";
        }
    }

    /** The sources of an algorithm, with all that may hold its claims although nothing refers to them. */
    static List<Path> withClaims(Collection<Path> ofAlgorithm, Collection<Path> roots) {
        List<SourceFile> named = ofAlgorithm.stream().map(SourceFile::read).toList();
        return Stream.concat(
                        ofAlgorithm.stream(), InMemoryJavac.unitsOf(new SourcePath(named, List.copyOf(roots))).stream())
                .distinct()
                .toList();
    }

    /** @param required the resource names of classes that the units must give */
    Result comparedWith(Class<?> type, Set<String> required) {
        Set<String> open = new TreeSet<>(required);
        Set<String> made = new HashSet<>();
        Set<String> equal = new HashSet<>();
        Set<List<String>> tried = new HashSet<>();
        while (true) {
            // modules may be compiled with different options
            Optional<List<String>> options = open.stream()
                    .flatMap(file -> optionsOf(loaded(type, file)).stream())
                    .filter(candidate -> !tried.contains(candidate))
                    .findFirst();
            if (options.isEmpty()) {
                open.retainAll(made);
                return new Result(equal, open, made.containsAll(required));
            }
            tried.add(options.get());
            Map<String, byte[]> files = run(options.get());
            made.addAll(files.keySet());
            files.forEach((file, content) -> (Arrays.equals(content, loaded(type, file)) ? equal : open).add(file));
            open.removeAll(equal);
        }
    }

    /** The class file as the command sees it; empty if there is none. */
    private static byte[] loaded(Class<?> type, String file) {
        try (InputStream in = type.getResourceAsStream("/" + file)) {
            return in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            return new byte[0];
        }
    }

    /** The options of javac that may have given this class file, the likeliest first. */
    private static List<List<String>> optionsOf(byte[] classFile) {
        if (classFile.length < VERSION_OFFSET + Short.BYTES) {
            return List.of();
        }
        String release = String.valueOf(ByteBuffer.wrap(classFile).getShort(VERSION_OFFSET) - VERSION_OF_RELEASE_0);
        String text = new String(classFile, StandardCharsets.ISO_8859_1);
        String debug = text.contains("LocalVariableTable") ? "-g" : "-g:source,lines";
        List<String> plain = List.of("--release", release, debug);
        List<String> named = List.of("--release", release, debug, "-parameters");
        return text.contains("MethodParameters") ? List.of(named, plain) : List.of(plain, named);
    }

    /** The class files by their resource names; none if there are errors, or there is no compiler. */
    private Map<String, byte[]> run(List<String> options) {
        try {
            Path output = Files.createTempDirectory("earshot-trial-");
            try {
                return compiles(options, output) ? read(output) : Map.of();
            } finally {
                FolderTree.deleteWhatCanBe(output);
            }
        } catch (IOException | UncheckedIOException e) {
            return Map.of();
        }
    }

    private boolean compiles(List<String> options, Path output) {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-encoding", "UTF-8", "-Xprefer:source", "-d", output.toString()));
        // javac looks for plugins on the path of processors, and without one on the class path
        arguments.addAll(List.of("-proc:none", "--processor-path", output.toString()));
        arguments.addAll(List.of("--source-path", path(roots), "--class-path", path(libraries)));
        units.forEach(unit -> arguments.add(unit.toString()));
        PrintWriter unread = new PrintWriter(Writer.nullWriter());
        return ToolProvider.findFirst("javac")
                .filter(javac -> javac.run(unread, unread, arguments.toArray(String[]::new)) == 0)
                .isPresent();
    }

    private static String path(Collection<Path> places) {
        return places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Map<String, byte[]> read(Path output) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (Path file : FileTree.withSuffix(output, ".class")) {
            files.put(output.relativize(file).toString().replace(File.separatorChar, '/'), Files.readAllBytes(file));
        }
        return files;
    }
}
