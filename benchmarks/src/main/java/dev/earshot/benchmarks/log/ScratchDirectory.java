package dev.earshot.benchmarks.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A new directory for the members' files, deleted on closing. */
record ScratchDirectory(Path path) implements AutoCloseable {
    /** Within {@code --out}, because the system's temporary directory may be in memory, where a sync is free. */
    static ScratchDirectory in(BenchmarkOptions options) throws IOException {
        Path out = Files.createDirectories(Path.of(options.text("out")));
        return new ScratchDirectory(Files.createTempDirectory(out, "data").toAbsolutePath());
    }

    double mebibytes() throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum()
                    / 1048576.0;
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
