package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The runs of an experiment in a folder. While it runs they are appended to a log, each a whole line with a checksum; a
 * line that is torn because the process or the machine died is not read again. At the end they are sorted into
 * {@code runs.csv}.
 */
final class ResultFolder implements RunStore, AutoCloseable {
    static final String LOG = "runs.log";
    static final String IDENTITY = "experiment.txt";

    /** What to do about a folder that an experiment cannot continue. */
    static final String REMEDY = "choose another folder with --out, or discard these results with --replace";

    private static final long SYNC_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Place(int setting, int repetition) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return setting != other.setting
                    ? Integer.compare(setting, other.setting)
                    : Integer.compare(repetition, other.repetition);
        }
    }

    private final Experiment experiment;
    private final Path folder;
    private final SortedMap<Place, Run> runs = new TreeMap<>();
    /** Null until the folder is that of this experiment. */
    private FileChannel log;

    private long synced = System.nanoTime();

    /**
     * Those in the folder, which is made if there is none. A simulated experiment may have gained values. No run may be added before {@link #adopt}.
     *
     * @throws BadExperimentException if it has the runs of another experiment, or of other code
     */
    ResultFolder(Experiment experiment, Path folder) {
        this(experiment, folder, Origin.of(experiment), true);
    }

    /** The same, for runs with exactly this {@linkplain Origin#of origin}. */
    ResultFolder(Experiment experiment, Path folder, String identity) {
        this(experiment, folder, identity, false);
    }

    private ResultFolder(Experiment experiment, Path folder, String identity, boolean continues) {
        this.experiment = experiment;
        this.folder = folder;
        try {
            Files.createDirectories(folder);
            if (!Origin.hasStudy(folder)) {
                claim(identity);
            }
            // real-time runs cannot be checked, and their settings must take turns from the start
            boolean mayChange = continues
                    && experiment.settings().stream()
                            .noneMatch(setting -> setting.workload().real());
            if (read(identity, mayChange).isSame() || !mayChange) {
                openLog();
            }
        } catch (StoredRuns.ForeignRunsException e) {
            throw new BadExperimentException(List.of(
                    folder + " " + e.getMessage() + "; " + (continues ? REMEDY : "choose another folder with --out")));
        } catch (IOException e) {
            throw new UncheckedIOException("the folder " + folder + " cannot be used for results", e);
        }
    }

    private void claim(String identity) throws IOException {
        if (Files.exists(folder.resolve(Rows.FILE))) {
            throw new BadExperimentException(List.of(folder + " has runs.csv without " + IDENTITY
                    + ", so nobody knows of which study; choose another folder"));
        }
        AtomicFile.write(folder.resolve(IDENTITY), identity);
    }

    private OriginComparison read(String identity, boolean mayChange) throws IOException {
        List<String> stored = Origin.read(folder);
        OriginComparison origins = new OriginComparison(stored, identity.lines().toList());
        StoredRuns rows = new StoredRuns(experiment, folder, stored);

        Optional<String> refusal = origins.otherStudy(mayChange).or(origins::changedContent);
        if (refusal.isPresent()) {
            throw new StoredRuns.ForeignRunsException(refusal.get());
        }
        rows.read(this::put);
        return origins;
    }

    private void openLog() throws IOException {
        log = FileChannel.open(
                folder.resolve(LOG), StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        // whatever was torn ends here
        append("\n");
    }

    /**
     * Makes the folder that of this experiment. The log can be read only under the origin with which it was
     * written, so its runs are sorted in first. After a crash at any point, the folder still has all runs.
     */
    void adopt() {
        if (log != null) {
            return;
        }

        try {
            writeRuns();
            Files.deleteIfExists(folder.resolve(LOG));
            AtomicFile.write(folder.resolve(IDENTITY), Origin.of(experiment));
            openLog();
        } catch (IOException e) {
            throw new UncheckedIOException("results cannot be written to " + folder, e);
        }
    }

    private void put(Run run) {
        runs.put(new Place(run.setting(), run.repetition()), run);
    }

    @Override
    public synchronized boolean has(int setting, int repetition) {
        return runs.containsKey(new Place(setting, repetition));
    }

    @Override
    public synchronized void add(Run run) {
        put(run);
        try {
            InstanceCsv.keep(run, folder);
            append(StoredRuns.logLine(Rows.withoutArguments(run, experiment, Rows.LAYOUT)));
            if (System.nanoTime() - synced > SYNC_NANOS) {
                log.force(false);
                synced = System.nanoTime();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a result cannot be written to " + folder.resolve(LOG), e);
        }
    }

    private void append(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            log.write(bytes);
        }
    }

    @Override
    public synchronized List<Run> of(int setting, int repetitions) {
        return List.copyOf(runs.subMap(new Place(setting, 0), new Place(setting, repetitions))
                .values());
    }

    /** Sorts everything into {@code runs.csv} and ends the log. */
    synchronized void seal() {
        try {
            writeRuns();
            close();
            Files.deleteIfExists(folder.resolve(LOG));
        } catch (IOException e) {
            throw new UncheckedIOException("results cannot be written to " + folder, e);
        }
    }

    private void writeRuns() throws IOException {
        int layout =
                runs.values().stream().mapToInt(run -> run.measured().layout()).reduce(1, Math::max);
        MeasureColumns measures = new MeasureColumns(runs.values());
        AtomicFile.writeLines(
                folder.resolve(Rows.FILE),
                Stream.concat(
                        Stream.of(Rows.header(experiment, measures.header(), layout)),
                        runs.values().stream().map(run -> Rows.row(run, experiment, measures.row(run), layout))));
    }

    @Override
    public synchronized void close() {
        try {
            if (log != null) {
                log.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the log of results in " + folder + " cannot be closed", e);
        }
    }
}
