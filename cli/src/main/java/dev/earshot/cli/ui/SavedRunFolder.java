package dev.earshot.cli.ui;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folder of kept runs. A request can name only a file that is listed here. */
record SavedRunFolder(Console console, Path folder) {
    private static final int LISTED = 200;

    /** The latest first; a link may lead out of the folder, so it is left out. */
    List<String> names() {
        try (Stream<Path> files = Files.list(console.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".itf.json"))
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.comparingLong(
                                    (Path file) -> -file.toFile().lastModified())
                            .thenComparing(Comparator.naturalOrder()))
                    .limit(LISTED)
                    .map(file -> file.getFileName().toString())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // no command has kept a run yet
            return List.of();
        }
    }

    Path file(String name) {
        if (!names().contains(name)) {
            throw new InputException("there is no run '" + name + "' in '" + folder + "'; choose one of the list");
        }
        return folder.resolve(name);
    }
}
