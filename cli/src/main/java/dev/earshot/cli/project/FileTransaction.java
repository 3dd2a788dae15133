package dev.earshot.cli.project;

import dev.earshot.specs.engine.plumbing.FolderTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Files below a folder that are written all or not at all: first to a staging folder, then renamed into place. */
@NullMarked
final class FileTransaction {
    /** Renames a file or a folder. */
    interface Rename {
        void apply(Path from, Path to) throws IOException;
    }

    private record Move(Path from, Path to) {}

    private final Path root;
    private final Map<Path, byte[]> files = new LinkedHashMap<>();
    private final Set<Path> scripts = new HashSet<>();
    private final Set<Path> replaced = new HashSet<>();

    /** For files below this absolute path, which need not exist. */
    FileTransaction(Path root) {
        this.root = root;
    }

    void write(String file, byte[] content) {
        write(Path.of(file), content);
    }

    void write(Path file, byte[] content) {
        files.put(root.resolve(file), content);
    }

    void write(String file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    void writeScript(String file, String text) {
        write(file, text);
        scripts.add(root.resolve(file));
    }

    /** Drops what the folder holds, so that it has only the files written to it. */
    void replace(String folder) {
        replaced.add(root.resolve(folder));
    }

    /** Writes the files. If that fails, what was there is as before. */
    void commit() throws IOException {
        commit((from, to) -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    void commit(Rename rename) throws IOException {
        Path base = Stream.iterate(root, folder -> folder != null, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .orElse(root);
        Path staging = Files.createTempDirectory(base, ".earshot-new-");
        Deque<Move> done = new ArrayDeque<>();
        try {
            stage(base, staging.resolve("new"));
            int count = 0;
            for (Path target : targets(base)) {
                if (exists(target)) {
                    move(rename, new Move(target, staging.resolve("old-" + count++)), done);
                }
                move(rename, new Move(staging.resolve("new").resolve(base.relativize(target)), target), done);
            }
        } catch (IOException e) {
            // if this fails too, the staging folder stays: it has the old files
            for (Move move : done) {
                rename.apply(move.to(), move.from());
            }
            FolderTree.delete(staging);
            throw e;
        }
        FolderTree.delete(staging);
    }

    private static void move(Rename rename, Move move, Deque<Move> done) throws IOException {
        rename.apply(move.from(), move.to());
        done.push(move);
    }

    private void stage(Path base, Path staged) throws IOException {
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            Path place = staged.resolve(base.relativize(file.getKey()));
            Files.createDirectories(place.getParent());
            Files.write(place, file.getValue());
            keepPermissions(file.getKey(), place);
            if (scripts.contains(file.getKey())) {
                // not every file system has the bit; sh earshot works there
                place.toFile().setExecutable(true, false);
            }
        }
    }

    /** An edited file may hold passwords, as {@code gradle.properties} often does. */
    private static void keepPermissions(Path old, Path staged) throws IOException {
        if (Files.isRegularFile(old) && Files.getFileAttributeView(old, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(staged, Files.getPosixFilePermissions(old));
        }
    }

    /** What is renamed: for each file its outermost folder that is new or replaced, else the file itself. */
    private Set<Path> targets(Path base) {
        Set<Path> targets = new LinkedHashSet<>();
        for (Path file : files.keySet()) {
            Path target = base;
            for (Path name : base.relativize(file)) {
                target = target.resolve(name);
                if (!exists(target) || replaced.contains(target)) {
                    break;
                }
            }
            targets.add(target);
        }
        return targets;
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
