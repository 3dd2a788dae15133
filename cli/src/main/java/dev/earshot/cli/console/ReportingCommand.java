package dev.earshot.cli.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A command that writes its verdicts to files in {@code --out}. If it fails, earlier ones must not pass for its result. */
@NullMarked
public interface ReportingCommand {
    /** The folder of {@code --out}, if that is given. */
    Optional<Path> reportFolder();

    /** The names of the files with verdicts that the command writes there, with its present options; those of all formats if its own is unknown. */
    Map<String, OutputKind> reportFiles();

    /**
     * Removes those files, if Earshot wrote them.
     *
     * @throws InputException if one cannot be removed, or another command is using the folder
     */
    default void removeEarlierReport(Console console) {
        for (Path file : reportFolder().stream()
                .flatMap(folder -> reportFiles().entrySet().stream()
                        .filter(it -> !it.getValue().isForeign(console.resolve(folder.resolve(it.getKey()))))
                        .map(it -> folder.resolve(it.getKey())))
                .filter(file -> Files.isRegularFile(console.resolve(file)))
                .toList()) {
            try (Folders lock = new Folders()) {
                lock.take(console, reportFolder().orElseThrow(), "--out");
                Files.deleteIfExists(console.resolve(file));
            } catch (IOException e) {
                throw Recordings.unwritable("the report", file, e, "--out");
            }
        }
    }

    /**
     * Refuses, before any work, to write a report in the place of another file.
     *
     * @throws InputException if one is there
     */
    default void claimReport(Console console) {
        reportFolder()
                .ifPresent(folder -> reportFiles().forEach((name, kind) -> kind.claim(console, folder.resolve(name))));
    }
}
