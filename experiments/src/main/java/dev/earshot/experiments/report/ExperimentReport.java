package dev.earshot.experiments.report;

import dev.earshot.experiments.PlotAxes;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.run.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The report of an experiment as files. */
public final class ExperimentReport {
    private static final String PAGE = "report.html";

    private ExperimentReport() {}

    /**
     * Writes {@code report.html} and a folder {@code plots} of SVG files, each with its data as CSV: the main
     * plot, those along an argument or over time, and the others if the study asks for them.
     *
     * @param environment further information, shown unchanged
     * @param claim is given each file of a plot before any is replaced or deleted, and throws to keep it
     */
    public static void write(Summary summary, Path folder, Map<String, String> environment, Consumer<Path> claim) {
        Map<String, Plot> plots = ArgumentPlots.of(summary);
        plots.putAll(TimeSeriesPlots.of(summary));
        Set<String> wanted = new HashSet<>(plots.keySet());
        plots.putAll(Plots.of(summary));
        PlotAxes asked = summary.experiment().plot();
        plots.values().forEach(plot -> plot.wording(asked.legend()));
        Plot main = MainPlot.of(summary, plots);
        try {
            // a paper may include any plot that the folder has
            wanted.addAll(OutdatedPlots.namesIn(folder));
            plots.keySet().removeIf(name -> !asked.all() && !wanted.contains(name));
            Optional<RunPicture> picture = RunPicture.of(summary, folder.resolve(PAGE));
            Path pictures = Files.createDirectories(folder.resolve("plots"));
            Stream.concat(plots.keySet().stream(), Stream.of("main"))
                    .flatMap(name -> OutdatedPlots.files(pictures, name))
                    .forEach(claim);
            OutdatedPlots.delete(folder, claim);
            for (Map.Entry<String, Plot> plot : plots.entrySet()) {
                save(plot.getValue(), plot.getValue().svg(), pictures, plot.getKey());
            }
            save(main, main.svgWithoutTitle(), pictures, "main");
            AtomicFile.write(folder.resolve(PAGE), ReportPage.of(summary, main, plots, picture, environment));
        } catch (IOException e) {
            throw new UncheckedIOException("the report cannot be written to " + folder, e);
        }
    }

    private static void save(Plot plot, String svg, Path folder, String name) throws IOException {
        AtomicFile.write(folder.resolve(name + ".svg"), svg);
        AtomicFile.write(folder.resolve(name + ".csv"), plot.csv());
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
