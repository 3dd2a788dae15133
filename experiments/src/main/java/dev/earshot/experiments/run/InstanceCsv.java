package dev.earshot.experiments.run;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The file with a row for each instance. A simulated run is made again for its rows, so they burden no memory, worker or
 * shard, and can be asked for afterwards. A real-time run leaves its rows in a file of its own.
 */
@NullMarked
public final class InstanceCsv {
    /** Its name in an experiment's folder. */
    public static final String FILE = "instances.csv";

    private static final String HEADER = "cell,repetition,instance,proposed_ns,latency_ns,rounds,warm_up";
    private static final String KEPT = "rows";

    private InstanceCsv() {}

    static String row(long number, long proposed, double latency, double rounds, boolean warmUp) {
        return number + "," + proposed + "," + Rows.number(latency) + "," + Rows.number(rounds)
                + (warmUp ? ",1" : ",0");
    }

    static void keep(Run run, Path folder) throws IOException {
        if (!run.measured().rows().isEmpty()) {
            Files.createDirectories(folder.resolve(KEPT));
            AtomicFile.writeLines(kept(run, folder), run.measured().rows().stream());
        }
    }

    /** Deletes the file, and the rows that real-time runs have left. */
    static void discard(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(FILE));
        if (Files.isDirectory(folder.resolve(KEPT))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(KEPT))) {
                for (Path file : files) {
                    if (file.getFileName().toString().matches("[0-9]+-[0-9]+")) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private static Path kept(Run run, Path folder) {
        return folder.resolve(KEPT).resolve(run.setting() + "-" + run.repetition());
    }

    /** Whether the file has rows of each of these runs that {@link #write} would give some. */
    public static boolean covers(Experiment experiment, List<Run> runs, Path folder) {
        if (!Files.isRegularFile(folder.resolve(FILE))) {
            return false;
        }
        Set<String> places;
        try (Stream<String> rows = Files.lines(folder.resolve(FILE), StandardCharsets.ISO_8859_1)) {
            places = rows.map(row -> row.substring(0, row.indexOf(',', row.indexOf(',') + 1) + 1))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(FILE) + " cannot be read", e);
        }
        return runs.stream()
                .filter(run ->
                        experiment.settings().get(run.setting()).workload().real()
                                ? Files.exists(kept(run, folder))
                                : run.measured().get(Metric.PROPOSED) > 0)
                .allMatch(run -> places.contains(run.setting() + "," + run.repetition() + ","));
    }

    /**
     * Writes the file. A simulated run of a setting that cannot be run gets no rows.
     *
     * @return the number of real-time runs that were made without rows
     */
    public static int write(Experiment experiment, List<Run> runs, Path folder, ExperimentRunner.Progress progress) {
        Path fresh = AtomicFile.draft(folder.resolve(FILE));
        int missing = 0;
        try {
            try (Writer out = Files.newBufferedWriter(fresh)) {
                line(out, HEADER);
                for (int i = 0; i < runs.size(); i++) {
                    Run run = runs.get(i);
                    Setting setting = experiment.settings().get(run.setting());
                    Consumer<String> rows = row -> line(out, run.setting() + "," + run.repetition() + "," + row);
                    if (!setting.workload().real()) {
                        if (setting.isRunnable()) {
                            repeat(setting, run, rows);
                        }
                    } else if (Files.exists(kept(run, folder))) {
                        ResultLineReader.read(kept(run, folder), (row, number) -> rows.accept(row));
                    } else {
                        missing++;
                    }
                    progress.at(i + 1L, runs.size(), 0);
                }
            }
            Files.move(
                    fresh, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(FILE) + " cannot be written", e);
        }
        return missing;
    }

    private static void repeat(Setting setting, Run run, Consumer<String> rows) {
        SimulatedRun<?> again = new SimulatedRun<>(setting.protocol(), setting.parameters(), run.seed(), null);
        again.rowsTo(rows);
        if (!again.run().repeats(run.measured())) {
            throw ExperimentRunner.changed(run);
        }
    }

    private static void line(Writer out, String text) {
        try {
            out.append(text).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(FILE + " cannot be written", e);
        }
    }
}
