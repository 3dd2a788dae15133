package dev.earshot.experiments.report;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the plots of an earlier report that the present one does not have, such as {@code tail.svg} once a second line has
 * made it {@code tail-1.svg}. Files with names that no report uses are the user's, and stay.
 */
@NullMarked
final class OutdatedPlots {
    private OutdatedPlots() {}

    /** @param present the names of the report's plots, without endings */
    static void delete(Path folder, Set<String> present) throws IOException {
        Set<String> kinds = new HashSet<>(Plots.OPTIONAL);
        kinds.addAll(TimeSeriesPlots.NAMES);
        present.forEach(name -> kinds.add(kind(name)));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{svg,csv}")) {
            for (Path file : files) {
                String name = file.getFileName().toString().replaceFirst("\\.[a-z]+$", "");
                if (!present.contains(name) && (kinds.contains(kind(name)) || ArgumentPlots.isName(name))) {
                    Files.delete(file);
                }
            }
        }
    }

    /** The name without the numbers of its facet and line. */
    private static String kind(String name) {
        return name.replaceFirst("(-[0-9]+){1,2}$", "");
    }
}
