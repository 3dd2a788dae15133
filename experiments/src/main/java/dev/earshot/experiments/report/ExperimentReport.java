package dev.earshot.experiments.report;

import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.run.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The report of an experiment as files. */
public final class ExperimentReport {
    private ExperimentReport() {}

    /**
     * Writes {@code report.html} and a folder {@code plots} of SVG files, each with its data as CSV.
     *
     * @param environment further information, shown unchanged
     */
    public static void write(Summary summary, Path folder, Map<String, String> environment) {
        Map<String, Plot> plots = TimeSeriesPlots.of(summary);
        plots.putAll(Plots.of(summary));
        try {
            Path pictures = Files.createDirectories(folder.resolve("plots"));
            for (Map.Entry<String, Plot> plot : plots.entrySet()) {
                AtomicFile.write(
                        pictures.resolve(plot.getKey() + ".svg"),
                        plot.getValue().svg());
                AtomicFile.write(
                        pictures.resolve(plot.getKey() + ".csv"),
                        plot.getValue().csv());
            }
            AtomicFile.write(folder.resolve("report.html"), ReportPage.of(summary, plots, environment));
        } catch (IOException e) {
            throw new UncheckedIOException("the report cannot be written to " + folder, e);
        }
    }

    /**
     * Replaces a file atomically.
     *
     * @throws UncheckedIOException if it cannot be written
     */
    public static void replace(Path file, String text) {
        try {
            AtomicFile.write(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be written", e);
        }
    }
}
