package dev.earshot.experiments.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the plots of an earlier report, which the next may not have: a second line makes {@code tail.svg} into
 * {@code tail-1.svg}. Files that the report's page does not name are the user's, and stay.
 */
@NullMarked
public final class OutdatedPlots {
    private OutdatedPlots() {}

    /**
     * Deletes the plots of the report in this folder, if it has one.
     *
     * @param claim is given each file before any is deleted, and throws to keep it
     */
    public static void delete(Path folder, Consumer<Path> claim) throws IOException {
        Path plots = folder.resolve("plots");
        List<Path> files =
                namesIn(folder).stream().flatMap(name -> files(plots, name)).toList();
        files.forEach(claim);
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    /** The plots of the report in this folder; none if it has no report. */
    static List<String> namesIn(Path folder) throws IOException {
        Path page = folder.resolve("report.html");
        return Files.isRegularFile(page)
                ? PlotFigure.namesIn(new String(Files.readAllBytes(page), StandardCharsets.UTF_8))
                : List.of();
    }

    /** The picture and the points of a plot. */
    static Stream<Path> files(Path plots, String name) {
        return Stream.of(plots.resolve(name + ".svg"), plots.resolve(name + ".csv"));
    }
}
