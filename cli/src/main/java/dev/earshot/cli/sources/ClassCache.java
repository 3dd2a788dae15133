package dev.earshot.cli.sources;

import dev.earshot.specs.engine.plumbing.FolderTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps compiled classes. A folder of classes is named after the hash of its files, so commands can share it, and damage is
 * noticed. An index file for each key has that name, the hash of the sources, and the folders of those sources, a line each.
 */
final class ClassCache {
    private static final int UNUSED_DAYS = 30;

    private final Path root;

    ClassCache(Path root) {
        this.root = root;
    }

    /** The compilation with this key, if neither its sources nor its classes have changed. */
    Optional<Compilation> find(String key, SourcePath sources) {
        try {
            List<String> lines = Files.readAllLines(index(key));
            if (lines.size() < 3) {
                return Optional.empty();
            }
            Path classes = root.resolve(lines.get(0));
            List<Path> searched = lines.stream().skip(2).map(Path::of).toList();
            if (!lines.get(1).equals(sources.hash(searched)) || !isIntact(classes)) {
                return Optional.empty();
            }
            markUsed(index(key));
            markUsed(classes);
            return Optional.of(new Compilation(Optional.of(classes), "", searched));
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Stores the files that were compiled from the sources. */
    Compilation keep(String key, SourcePath sources, SortedMap<String, byte[]> files) throws IOException {
        String name = ContentHash.of(files);
        Path classes = Files.createDirectories(root.resolve(name));
        markUsed(classes);
        if (!isIntact(classes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                write(classes.resolve(file.getKey()), file.getValue());
            }
            for (String present : read(classes).keySet()) {
                if (!files.containsKey(present)) {
                    Files.deleteIfExists(classes.resolve(present));
                }
            }
        }
        List<Path> searched = sources.searched();
        List<String> lines = new ArrayList<>(List.of(name, sources.hash(searched)));
        searched.forEach(folder -> lines.add(folder.toString()));
        write(index(key), String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        evict();
        return new Compilation(Optional.of(classes), "", searched);
    }

    private Path index(String key) {
        return root.resolve(key + ".index");
    }

    /** Another command may be reading the file, or writing the same bytes. */
    private void write(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Path fresh = Files.write(Files.createTempFile(root, "writing", ""), bytes);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean isIntact(Path classes) throws IOException {
        return classes.endsWith(ContentHash.of(read(classes)));
    }

    private static SortedMap<String, byte[]> read(Path classes) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        classes.relativize(file).toString().replace(File.separatorChar, '/'), Files.readAllBytes(file));
            }
        }
        return files;
    }

    private static void markUsed(Path entry) throws IOException {
        Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
    }

    private void evict() {
        long oldest = Instant.now().minus(Duration.ofDays(UNUSED_DAYS)).toEpochMilli();
        try (Stream<Path> entries = Files.list(root)) {
            entries.filter(it -> it.toFile().lastModified() < oldest).toList().forEach(FolderTree::deleteWhatCanBe);
        } catch (IOException | UncheckedIOException e) {
            // another command is deleting them
        }
    }
}
