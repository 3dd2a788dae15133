package dev.earshot.verifier.report;

import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Locates source files, which class files name without their folders. */
final class Sources {
    /** Folders of build results, which hold copies of sources. */
    private static final Set<String> SKIPPED = Set.of("target", "build", "out", "node_modules");

    private static final Pattern PACKAGE = Pattern.compile("^\\s*package\\s+([^\\s;]+)\\s*;", Pattern.MULTILINE);

    private final Path root;
    /** Paths below the root, with slashes, by the file's name, the likeliest first. */
    private final Map<String, List<String>> byName;

    private final Map<String, String> packages = new ConcurrentHashMap<>();

    private Sources(Path root, Map<String, List<String>> byName) {
        this.root = root;
        this.byName = byName;
    }

    /** No source is known. */
    static Sources none() {
        return new Sources(Path.of(""), Map.of());
    }

    /** All files below the folder, except in hidden folders and build results. */
    static Sources in(Path root) {
        return in(root, List.of());
    }

    /**
     * The same.
     *
     * @param near of two files that fit, the one nearer to the first of these places wins, then to the second
     */
    static Sources in(Path root, List<Path> near) {
        Map<String, List<String>> found = new HashMap<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = String.valueOf(folder.getFileName());
                    boolean skipped = !folder.equals(root)
                            && (name.startsWith(".")
                                    || SKIPPED.contains(name) && !isOfSources(root.relativize(folder)));
                    return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    found.computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>())
                            .add(root.relativize(file).toString().replace('\\', '/'));
                    return FileVisitResult.CONTINUE;
                }

                /** An unreadable entry counts as missing, unless it is the root. */
                @Override
                public FileVisitResult visitFileFailed(Path file, IOException problem) throws IOException {
                    if (file.equals(root)) {
                        throw problem;
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("the folder of sources " + root + " cannot be read", e);
        }
        Comparator<String> order = (one, other) -> 0;
        for (Path place : near) {
            order = order.thenComparingInt(path -> -sharedNames(root.resolve(path), place));
        }
        Comparator<String> likeliest = order.thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());
        found.values().forEach(paths -> paths.sort(likeliest));
        return new Sources(root, found);
    }

    /** Whether the folder is below one called {@code src}, where {@code build} is the name of a package. */
    private static boolean isOfSources(Path folder) {
        return IntStream.range(0, folder.getNameCount())
                .anyMatch(i -> folder.getName(i).toString().equals("src"));
    }

    private static int sharedNames(Path one, Path other) {
        Path file = one.toAbsolutePath().normalize();
        Path shared = other.toAbsolutePath().normalize();
        while (shared != null && !file.startsWith(shared)) {
            shared = shared.getParent();
        }
        return shared == null ? 0 : shared.getNameCount();
    }

    /**
     * The file of a place, with slashes: below the root if it was found there, else as on a class path, as in
     * {@code org/example/Vote.java}.
     */
    String path(Place place) {
        if (place.file().isEmpty()) {
            return folder(place) + outermost(place.className()) + ".class";
        }
        return find(place).orElse(folder(place) + place.file());
    }

    /**
     * The place if its file was found. Otherwise the file of the protocol, if that was found: a viewer can show nothing
     * in the sources of a library.
     */
    Place shown(Place place, Report report) {
        Place own = new Place(report.className(), outermost(report.className()) + ".java", 0);
        return Stream.concat(
                        Stream.of(place, own),
                        Stream.concat(
                                report.claims().stream().map(Report.ClaimReport::where),
                                report.rounds().stream().map(Report.RoundReport::where)))
                .filter(each -> find(each).isPresent())
                .findFirst()
                .orElse(place);
    }

    /** A file of that name that declares the package, or declares none and is in the package's folder. */
    private Optional<String> find(Place place) {
        String folder = folder(place);
        return byName.getOrDefault(place.file(), List.of()).stream()
                .filter(path -> {
                    String declared = packages.computeIfAbsent(path, this::declaredPackage);
                    return declared.isEmpty()
                            ? ("/" + path).endsWith("/" + folder + place.file())
                            : folder.equals(declared.replace('.', '/') + "/");
                })
                .findFirst();
    }

    private String declaredPackage(String path) {
        try {
            Matcher declaration =
                    PACKAGE.matcher(new String(Files.readAllBytes(root.resolve(path)), StandardCharsets.UTF_8));
            return declaration.find() ? declaration.group(1) : "";
        } catch (IOException e) {
            return "";
        }
    }

    private static String folder(Place place) {
        return place.className()
                .substring(0, place.className().lastIndexOf('.') + 1)
                .replace('.', '/');
    }

    /** The simple name of the top-level class. */
    private static String outermost(String className) {
        String simple = className.substring(className.lastIndexOf('.') + 1);
        int nested = simple.indexOf('$', 1);
        return nested < 0 ? simple : simple.substring(0, nested);
    }

    /** The same as a relative URI: what is no unreserved character or slash is escaped. */
    String uri(Place place) {
        StringBuilder uri = new StringBuilder();
        for (byte b : path(place).getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            boolean plain = c < 128 && (Character.isLetterOrDigit(c) || "-._~/".indexOf(c) >= 0);
            uri.append(plain ? String.valueOf(c) : "%%%02X".formatted((int) c));
        }
        return uri.toString();
    }
}
