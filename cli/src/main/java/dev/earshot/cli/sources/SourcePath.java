package dev.earshot.cli.sources;

import dev.earshot.cli.console.InputException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources that one compilation can see. It reads each folder once, and remembers which it has read: only a change in
 * one of those can change the result.
 */
final class SourcePath {
    private static final int MAX_FILES = 10_000;

    private final List<SourceFile> named;
    private final List<Path> moreRoots;
    private final Map<Path, List<SourceFile>> folders = new TreeMap<>();
    private final SortedSet<String> packages = new TreeSet<>();

    /** @param moreRoots are searched after the folders and roots of the named files */
    SourcePath(List<SourceFile> named, List<Path> moreRoots) {
        this.named = named;
        this.moreRoots = moreRoots;
    }

    List<SourceFile> named() {
        return named;
    }

    /**
     * The packages whose files may hold claims of the named ones: their own, and all that can import them. No other
     * package can name a class of the unnamed one.
     */
    SortedSet<String> packages() {
        if (packages.isEmpty()) {
            named.forEach(file -> packages.add(file.packageName()));
            List<SourceFile> importable =
                    named.stream().filter(file -> !file.packageName().isEmpty()).toList();
            importable.forEach(file -> read(file.folder()).forEach(beside -> packages.add(beside.packageName())));
            Stream.concat(importable.stream().map(SourceFile::root), moreRoots.stream())
                    .distinct()
                    .forEach(root -> packages.addAll(PackageFolders.below(root)));
        }
        return packages;
    }

    /** The files of a package, one for each name. */
    Collection<SourceFile> inPackage(String name) {
        Map<String, SourceFile> found = new TreeMap<>();
        for (SourceFile start : named) {
            Stream.concat(declaring(name, start.folder()), declaring(name, folderOf(name, start.root())))
                    .filter(file -> file.folder().equals(start.folder())
                            || !start.packageName().equals(name))
                    .forEach(file -> found.merge(file.simpleName(), file, SourcePath::unambiguous));
        }
        Stream.concat(named.stream().map(SourceFile::root), moreRoots.stream())
                .flatMap(root -> declaring(name, folderOf(name, root)))
                .forEach(file -> found.putIfAbsent(file.simpleName(), file));
        // everything is compiled for the class path
        found.remove("module-info");
        return found.values();
    }

    private static Path folderOf(String packageName, Path root) {
        try {
            return root.resolve(packageName.replace('.', '/'));
        } catch (InvalidPathException e) {
            // the compiler reports the malformed name
            return root;
        }
    }

    private static SourceFile unambiguous(SourceFile one, SourceFile other) {
        if (one.text().equals(other.text())) {
            return one;
        }
        return new SourceFile(
                one.path(),
                one.text(),
                Optional.of("both '" + one.path() + "' and '" + other.path() + "' declare " + one.className()
                        + "; give each folder its own package, or its own command"));
    }

    /** An unreadable file counts for every package, lest an old class file be used in its place. */
    private Stream<SourceFile> declaring(String packageName, Path folder) {
        return read(folder).stream()
                .filter(file -> file.problem().isPresent() || file.packageName().equals(packageName));
    }

    private List<SourceFile> read(Path folder) {
        return folders.computeIfAbsent(folder, unread -> {
            List<Path> files = SourceFile.in(unread);
            if (files.size() > MAX_FILES) {
                throw new InputException("'" + unread + "' has more than " + MAX_FILES
                        + " Java files, which is the limit; move the algorithm to a folder of its own");
            }
            return files.stream().map(this::readOnce).toList();
        });
    }

    private SourceFile readOnce(Path file) {
        return named.stream().filter(it -> it.path().equals(file)).findFirst().orElseGet(() -> SourceFile.read(file));
    }

    /** The folders in which sources were looked for, whether they exist or not. */
    List<Path> searched() {
        return Stream.concat(named.stream().map(SourceFile::folder), folders.keySet().stream())
                .distinct()
                .toList();
    }

    /** The hash of the names and texts of all sources in these folders. */
    String hash(List<Path> searched) {
        return ContentHash.of(searched.stream()
                .flatMap(folder -> read(folder).stream())
                .map(file -> ContentHash.of(file.text()) + file.path())
                .collect(Collectors.joining("\0")));
    }
}
