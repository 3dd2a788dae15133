package dev.earshot.specs.heavy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how directly a test class uses a package, from the names of packages in the sources. */
final class PackageUses {
    /** A file in a package, as a path from the root of the repository. */
    private static final Pattern FILE =
            Pattern.compile("(.+)/src/(main|test)/(?:java|resources)/(dev/earshot/.+)/([^/]+)");

    private static final Pattern NAMED = Pattern.compile("\\b(dev\\.earshot(?:\\.[a-z]\\w*)+)\\.[A-Z*]");

    private record Source(String inPackage, Set<String> named) {}

    /** By module and simple name, as in {@code cli/SweepCommand}. Several packages may have a class of one name. */
    private final Map<String, List<Source>> classes = new HashMap<>();

    /** By package, those that its main code names. */
    private final Map<String, Set<String>> uses = new HashMap<>();

    private final Map<String, Map<String, Integer>> distances = new HashMap<>();

    PackageUses(Path root, Collection<String> modules) throws IOException {
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("src"))) {
                for (Path file :
                        files.filter(it -> it.toString().endsWith(".java")).toList()) {
                    read(root.relativize(file).toString().replace('\\', '/'), file);
                }
            }
        }
    }

    private void read(String path, Path file) throws IOException {
        Matcher parts = FILE.matcher(path);
        if (parts.matches()) {
            Source source = new Source(
                    packageOf(path).orElseThrow(),
                    NAMED.matcher(Files.readString(file))
                            .results()
                            .map(it -> it.group(1))
                            .collect(Collectors.toSet()));
            classes.computeIfAbsent(classOf(path).orElseThrow(), key -> new ArrayList<>())
                    .add(source);
            if (parts.group(2).equals("main")) {
                uses.computeIfAbsent(source.inPackage(), key -> new HashSet<>()).addAll(source.named());
            }
        }
    }

    /** The package of a source file or a resource. */
    static Optional<String> packageOf(String path) {
        return Optional.of(FILE.matcher(path))
                .filter(Matcher::matches)
                .map(parts -> parts.group(3).replace('/', '.'));
    }

    /** The module and the simple name of a source file, as in {@code cli/SweepCommandTest}. */
    static Optional<String> classOf(String path) {
        return Optional.of(FILE.matcher(path))
                .filter(parts -> parts.matches() && path.endsWith(".java"))
                .map(parts -> parts.group(1) + "/" + parts.group(4).replace(".java", ""));
    }

    /**
     * The distance of each package that a test class uses. It is 0 for the package of the test and for that of the class
     * that it is named after, 1 for what those two files name, and one more for each package in between.
     *
     * @param test as in {@code cli/SweepCommandTest}
     */
    Map<String, Integer> distances(String test) {
        return distances.computeIfAbsent(test, this::search);
    }

    private Map<String, Integer> search(String test) {
        List<Source> own = Stream.of(test, test.replaceFirst("Test$", ""))
                .flatMap(name -> classes.getOrDefault(name, List.of()).stream())
                .toList();
        Map<String, Integer> found = new HashMap<>();
        own.forEach(source -> found.put(source.inPackage(), 0));
        own.forEach(source -> source.named().forEach(named -> found.putIfAbsent(named, 1)));
        for (int distance = 2, known = 0; known < found.size(); distance++) {
            known = found.size();
            for (String user : List.copyOf(found.keySet())) {
                for (String used : uses.getOrDefault(user, Set.of())) {
                    found.putIfAbsent(used, distance);
                }
            }
        }
        return found;
    }
}
