package dev.earshot.cli.sources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of compiling sources.
 *
 * @param output the folder of the classes, which is named after its content; empty if there are errors
 * @param searched the folders whose Java files the result depends on
 */
public record Compilation(Optional<Path> output, String errors, List<Path> searched) {
    /**
     * The folder of the classes.
     *
     * @throws CompilationException if there are errors
     */
    public Path classes() {
        return output.orElseThrow(() -> new CompilationException(errors));
    }

    /** The searched files whose classes were compiled. */
    public List<Path> sources() {
        return searched.stream()
                .flatMap(folder -> SourceFile.in(folder).stream())
                .filter(file -> Files.exists(
                        classes().resolve(SourceFile.read(file).className().replace('.', '/') + ".class")))
                .toList();
    }

    /** Whether the other gave the same classes, or the same errors. */
    public boolean hasSameResult(Compilation other) {
        return errors.equals(other.errors) && output.map(Path::getFileName).equals(other.output.map(Path::getFileName));
    }
}
