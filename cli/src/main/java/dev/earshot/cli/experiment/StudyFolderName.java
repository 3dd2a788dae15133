package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.sources.ContentHash;
import dev.earshot.experiments.run.Origin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the folder of a study without {@code --out}. Its name is ASCII, which every locale can write, and two studies
 * never get names that differ only in case. A hash of the study's name is added wherever that needs it.
 */
@NullMarked
final class StudyFolderName {
    private static final Path PARENT = Path.of("target", "earshot");
    private static final int HASH_DIGITS = 8;

    private StudyFolderName() {}

    /** The folder of the study with this name, from the working directory. */
    static Path of(Console console, String study) {
        String plain = study.replaceAll("[^\\w-]+", "-");
        String stem = plain.replaceAll("^-+|-+$", "");
        Path hashed = PARENT.resolve((stem.isEmpty() ? "study" : stem) + "-"
                + ContentHash.of(study.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS));
        if (Origin.name(console.resolve(PARENT.resolve(plain))).equals(Optional.of(study))) {
            return PARENT.resolve(plain);
        }
        boolean losesLetters = !StandardCharsets.US_ASCII.newEncoder().canEncode(study) || stem.isEmpty();
        return losesLetters || Files.exists(console.resolve(hashed)) || isTaken(console.resolve(PARENT), plain)
                ? hashed
                : PARENT.resolve(plain);
    }

    /** Whether the folder has a study, or another is spelled like it but for case. */
    private static boolean isTaken(Path parent, String name) {
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.filter(folder -> folder.getFileName().toString().equalsIgnoreCase(name))
                    .anyMatch(folder -> !folder.getFileName().toString().equals(name)
                            || Origin.name(folder).isPresent());
        } catch (IOException e) {
            // there is no folder yet, or writing to it will say what is wrong
            return false;
        }
    }
}
