package dev.earshot.cli.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads the files of an existing project, for advice. A file that cannot be read counts as empty. */
@NullMarked
record ProjectTexts(Path root) {
    /** One character for each byte. */
    String of(String file) {
        return of(Path.of(file));
    }

    String of(Path file) {
        return read(root.resolve(file));
    }

    /** The texts of the {@linkplain #files files} whose names match. */
    Stream<String> named(String pattern) throws IOException {
        return files(pattern).stream().map(this::of);
    }

    /** The paths from the root of the files whose names match, in all modules. Hidden folders and Maven's output are left out. */
    List<Path> files(String pattern) throws IOException {
        Path start = root.toRealPath();
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = String.valueOf(folder.getFileName());
                boolean isLeftOut = name.matches("\\..*|node_modules")
                        || (name.equals("target") && Files.exists(folder.resolveSibling("pom.xml")));
                return isLeftOut && !folder.equals(start) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (String.valueOf(file.getFileName()).matches(pattern)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return files.stream().sorted().map(start::relativize).toList();
    }

    private static String read(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(ProjectFolder.LARGEST_FILE), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
