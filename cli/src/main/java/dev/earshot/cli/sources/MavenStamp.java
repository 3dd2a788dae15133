package dev.earshot.cli.sources;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the classes that Maven has wrongly kept. It goes by times, and compares a source only with its own class, so it can
 * keep a class that holds an old constant.
 *
 * <p>A module is current if the build has just written all its classes, or if its sources, libraries and classes are as after
 * the script's last build. The file has a hash of those for each module. The build names the sources and libraries.
 */
final class MavenStamp {
    private final Path file;

    MavenStamp(Path file) {
        this.file = file;
    }

    /** Maven's generators would skip an input that came with an old time since the last build, as by {@code rsync -a}. */
    void touchBackdated(List<Path> inputs) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        FileTimes built = FileTimes.of(file);
        for (Path input : inputs) {
            FileTimes times = FileTimes.of(input);
            if (times.placed().isAfter(built.placed()) && !times.isWrittenAfter(built)) {
                Files.setLastModifiedTime(input, FileTime.from(Instant.now()));
            }
        }
    }

    /**
     * Deletes the classes of the modules that are not current, and of those that use them.
     *
     * @param begun when the build that has named the modules began
     * @return whether there were any, so that the build must run again
     */
    boolean deleteOutdatedClasses(List<BuildModule> modules, Instant begun) throws IOException {
        String stamped = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        List<Path> outdated = new ArrayList<>();
        for (BuildModule module : modules) {
            boolean hasKept = classFiles(module.classes()).stream()
                    .anyMatch(it -> FileTimes.of(it).placed().isBefore(begun));
            if (hasKept && !stamped.contains(hash(module, begun))) {
                outdated.add(module.classes());
            }
        }
        for (BuildModule module : modules) {
            if (outdated.contains(module.classes())
                    || module.libraries().stream().anyMatch(outdated::contains)) {
                for (Path each : classFiles(module.classes())) {
                    Files.deleteIfExists(each);
                }
            }
        }
        return !outdated.isEmpty();
    }

    void write(List<BuildModule> modules, Instant begun) throws IOException {
        List<String> hashes = new ArrayList<>();
        for (BuildModule module : modules) {
            hashes.add(hash(module, begun));
        }
        Files.write(file, hashes);
    }

    private static String hash(BuildModule module, Instant begun) throws IOException {
        List<String> parts = new ArrayList<>();
        for (Path root : module.sources()) {
            for (Path source : FileTree.withSuffix(root, SourceFile.SUFFIX)) {
                // the compiler may have read a source before an edit during the build
                boolean isSettled = !FileTimes.of(source).placed().isAfter(begun);
                parts.add(source + " " + ContentHash.of(source) + " " + isSettled);
            }
        }
        module.libraries().forEach(library -> parts.addAll(times(library)));
        parts.addAll(times(module.classes()));
        return ContentHash.of(parts.toString());
    }

    /** The times and sizes of a jar, or of the class files in a folder. */
    private static List<String> times(Path place) {
        return FileTree.codeIn(place).stream()
                .map(it -> it + " " + FileTimes.of(it) + " " + it.toFile().length())
                .toList();
    }

    private static List<Path> classFiles(Path folder) {
        return FileTree.withSuffix(folder, ".class");
    }
}
