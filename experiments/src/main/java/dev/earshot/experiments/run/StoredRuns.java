package dev.earshot.experiments.run;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Suspicion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the runs of a folder as runs of an experiment. A run belongs to the setting that has the values in its row, so
 * the experiment may have gained values since, which renumber its settings.
 */
@NullMarked
final class StoredRuns {

    /** The folder has runs that the experiment would lose. The message says which, and fits after the folder's name. */
    static final class ForeignRunsException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ForeignRunsException(String message) {
            super(message);
        }
    }

    private final Experiment experiment;
    private final Path folder;
    private final Map<List<String>, Setting> settings = new HashMap<>();

    /** The header of each layout for the keys of the stored study, the newest first. */
    private final List<String> headers;

    /** @param origin the lines of the stored study's {@link Origin} */
    StoredRuns(Experiment experiment, Path folder, List<String> origin) {
        this.experiment = experiment;
        this.folder = folder;
        for (Setting setting : experiment.settings()) {
            List<String> texts =
                    setting.texts().values().stream().map(Rows::onOneLine).toList();
            settings.put(texts, setting);
            settings.putIfAbsent(Suspicion.canonicalSetting(texts), setting);
        }
        Predicate<Key> used = key -> Origin.value(origin, key.word()).isPresent();
        this.headers = IntStream.range(0, Rows.LAYOUT)
                .mapToObj(age -> Rows.header(used, Rows.LAYOUT - age))
                .toList();
    }

    /** A row as a line of the log. */
    static String logLine(String row) {
        return row + " " + checksum(row) + "\n";
    }

    private static String checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    private Optional<String> header() throws IOException {
        List<String> first = new ArrayList<>();
        if (Files.exists(folder.resolve(Rows.FILE))) {
            ResultLineReader.read(folder.resolve(Rows.FILE), (line, number) -> {
                if (number == 1) {
                    first.add(line);
                }
            });
        }
        return first.stream().findFirst();
    }

    /**
     * Hands over the runs of {@code runs.csv}, and then those of the log.
     *
     * @throws ForeignRunsException if one is of no setting of the experiment
     */
    void read(Consumer<Run> taker) throws IOException {
        Optional<String> header = header();
        if (header.isPresent()) {
            List<RunCsvHeader> columns = List.of(columns(header.get()));
            ResultLineReader.read(folder.resolve(Rows.FILE), (line, number) -> take(line, columns, taker));
        }
        if (Files.exists(folder.resolve(ResultFolder.LOG))) {
            List<RunCsvHeader> layouts = headers.stream().map(RunCsvHeader::new).toList();
            ResultLineReader.read(folder.resolve(ResultFolder.LOG), (line, number) -> {
                int end = line.lastIndexOf(' ');
                if (end > 0 && line.substring(end + 1).equals(checksum(line.substring(0, end)))) {
                    take(line.substring(0, end), layouts, taker);
                }
            });
        }
    }

    private static RunCsvHeader columns(String header) {
        try {
            return new RunCsvHeader(header);
        } catch (IllegalArgumentException e) {
            throw new ForeignRunsException("has a " + Rows.FILE + " that " + e.getMessage());
        }
    }

    /** A line that is no run in any of these layouts is skipped, and its run is made again. */
    private void take(String row, List<RunCsvHeader> layouts, Consumer<Run> taker) {
        for (RunCsvHeader columns : layouts) {
            Optional<Run> stored = columns.run(row);
            if (stored.isPresent()) {
                Run run = stored.get();
                taker.accept(
                        new Run(settingOf(columns.texts(row)).index(), run.repetition(), run.seed(), run.measured()));
                return;
            }
        }
    }

    private Setting settingOf(List<String> texts) {
        Setting setting =
                settings.containsKey(texts) ? settings.get(texts) : settings.get(Suspicion.canonicalSetting(texts));
        if (setting != null) {
            return setting;
        }
        Key lacking = Stream.of(Key.values())
                .filter(key -> experiment.axes().getOrDefault(key, List.of()).stream()
                        .map(Rows::onOneLine)
                        .noneMatch(texts.get(key.ordinal())::equals))
                .findFirst()
                .orElseThrow();
        throw new ForeignRunsException("has runs with " + lacking.word() + ": " + texts.get(lacking.ordinal())
                + ", a value that this study lacks");
    }
}
