package dev.earshot.experiments.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the plots of an earlier report, which the next may not have: a second line makes {@code tail.svg} into
 * {@code tail-1.svg}. Files that the report's page does not name are the user's, and stay.
 */
@NullMarked
public final class OutdatedPlots {
    private OutdatedPlots() {}

    /** Deletes the plots of the report in this folder, if it has one. */
    public static void delete(Path folder) throws IOException {
        Path page = folder.resolve("report.html");
        if (!Files.isRegularFile(page)) {
            return;
        }
        Path plots = folder.resolve("plots");
        for (String name : PlotFigure.namesIn(new String(Files.readAllBytes(page), StandardCharsets.UTF_8))) {
            Files.deleteIfExists(plots.resolve(name + ".svg"));
            Files.deleteIfExists(plots.resolve(name + ".csv"));
        }
    }
}
